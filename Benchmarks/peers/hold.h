// What the C and C++ drivers of the hold model share with HoldModel.swift: a fixed number of events
// is pending, and each event that is taken schedules itself again after 0 to 2^20 - 1 ns.
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

enum { STEPS = 2000000 };

// Returns the next number of SplitMix64. Its highest 20 bits are a delay.
static inline uint64_t draw(void) {
  static uint64_t state;
  uint64_t z = state += 0x9E3779B97F4A7C15u;
  z = (z ^ (z >> 30)) * 0xBF58476D1CE4E5B9u;
  z = (z ^ (z >> 27)) * 0x94D049BB133111EBu;
  return z ^ (z >> 31);
}

// Prints the CPU nanoseconds per event since `start`, and the simulated time of the last event.
static inline void report(clock_t start, uint64_t now) {
  printf("%f %llu\n", (double)(clock() - start) / CLOCKS_PER_SEC * 1e9 / STEPS,
         (unsigned long long)now);
}
