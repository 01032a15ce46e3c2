// The hold model on a 4-ary heap. Usage: heap PENDING
// One 128-bit key holds fedsim's order of events: time, actor, and sequence number at that actor.
#include "hold.h"

enum { ACTORS = 16 };
typedef unsigned __int128 Key;

// Keys past the last element are the greatest key, so that every node has four children to compare.
static Key *keys;
static uint32_t *events;
static size_t count;
static uint64_t sequences[ACTORS];

static inline void place(size_t hole, Key key, uint32_t event) {
  for (size_t parent; hole > 0 && key < keys[parent = (hole - 1) / 4]; hole = parent) {
    keys[hole] = keys[parent];
    events[hole] = events[parent];
  }
  keys[hole] = key;
  events[hole] = event;
}

static inline void schedule(uint32_t event, uint64_t now) {
  uint64_t word = draw(), actor = word % ACTORS;
  place(count++, (Key)(now + (word >> 44)) << 64 | actor << 48 | sequences[actor]++, event);
}

// Removes the first event. The hole sinks to a leaf, with the least child chosen without branches,
// and the last element rises from there.
static inline void remove_first(void) {
  Key last = keys[--count];
  keys[count] = ~(Key)0;
  size_t hole = 0;
  for (size_t first; (first = 4 * hole + 1) < count;) {
    size_t left = first + (keys[first + 1] < keys[first]);
    size_t right = first + 2 + (keys[first + 3] < keys[first + 2]);
    size_t least = left + ((right - left) & -(size_t)(keys[right] < keys[left]));
    keys[hole] = keys[least];
    events[hole] = events[least];
    hole = least;
  }
  if (count > 0) place(hole, last, events[count]);
}

int main(int argc, char **argv) {
  int pending = argc == 2 ? atoi(argv[1]) : 0;
  if (pending < 1) return 64;
  keys = malloc((pending + 4) * sizeof *keys);
  events = malloc((pending + 4) * sizeof *events);
  if (!keys || !events) return 1;
  for (int i = 0; i < pending + 4; i++) keys[i] = ~(Key)0;
  for (int i = 0; i < pending; i++) schedule(i, 0);
  uint64_t now = 0;
  volatile uint64_t sum = 0;
  clock_t start = clock();
  for (int step = 0; step < STEPS; step++) {
    uint32_t event = events[0];
    now = keys[0] >> 64;
    remove_first();
    sum = sum * 31 + event;
    schedule(event, now);
  }
  report(start, now);
}
