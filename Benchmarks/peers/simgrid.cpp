// The hold model in SimGrid, with one sleeping actor per pending event. Usage: simgrid PENDING
// A simulated second stands for a nanosecond, which keeps all times exact.
#include <simgrid/s4u.hpp>

#include "hold.h"

namespace s4u = simgrid::s4u;

int main(int argc, char **argv) {
  s4u::Engine engine(&argc, argv);
  const int pending = argc == 2 ? atoi(argv[1]) : 0;
  if (pending < 1) return 64;
  auto *zone = s4u::create_full_zone("zone");
  auto *host = zone->create_host("host", 1e9)->seal();
  zone->seal();
  int started = 0, steps = 0;
  clock_t start = 0;
  for (int i = 0; i < pending; i++) {
    s4u::Actor::create("actor", host, [&] {
      if (++started == pending) start = clock();
      while (steps < STEPS) {
        s4u::this_actor::sleep_for(draw() >> 44);
        if (++steps == STEPS) report(start, s4u::Engine::get_clock());
      }
    });
  }
  engine.run();
}
