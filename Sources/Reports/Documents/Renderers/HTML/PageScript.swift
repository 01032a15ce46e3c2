/// The JavaScript that moves all replays of a page through time together. The rest of the page
/// works without it.
enum PageScript {
  static let text: StaticString = #"""
    'use strict';
    const linkNames = { b: 'busy', i: 'idle', c: 'cut' };
    const stateNames = { L: 'leader', F: 'follower', C: 'cut off', D: 'down' };
    const views = [];
    let now = 0, frame = 0;

    const show = share => {
      now = Math.min(Math.max(share, 0), 1);
      for (const view of views) view();
    };
    const label = text => {
      for (const button of document.querySelectorAll('.play')) button.textContent = text;
    };
    const stop = () => {
      cancelAnimationFrame(frame);
      frame = 0;
      label('Play');
    };
    const play = () => {
      let last = performance.now();
      if (now >= 1) now = 0;
      label('Pause');
      const step = time => {
        show(now + (time - last) / 20000);
        last = time;
        if (now < 1) frame = requestAnimationFrame(step); else stop();
      };
      frame = requestAnimationFrame(step);
    };
    const go = share => { stop(); show(share); };
    const unbroken = text => text.split(/(\S+-\S+)/).map((part, index) => index % 2
      ? Object.assign(document.createElement('span'), { className: 'nb', textContent: part })
      : part);

    for (const box of document.querySelectorAll('.replay')) {
      const data = JSON.parse(box.querySelector('script').textContent);
      const one = name => box.querySelector(name), all = name => [...box.querySelectorAll(name)];
      const range = one('input'), tracks = one('.tracks');
      const places = data.moments.map(moment => moment.place);
      now = data.start;

      views.push(() => {
        const moment = data.moments[Math.max(0, places.findLastIndex(at => at <= now + 1e-6))];
        const words = data.texts[moment.words];
        const clock = (now * data.length).toFixed(data.digits) + ' ' + data.unit;
        range.value = now * 1000;
        range.setAttribute('aria-valuetext', clock + ': ' + words);
        one('.cursor').style.left = now * 100 + '%';
        one('.clock').textContent = clock;
        one('.words').replaceChildren(...unbroken(words));
        all('dd').forEach((cell, place) => {
          const values = data.readings[place];
          const step = Math.min(Math.floor(now / data.step + 1e-6), values.length - 1);
          cell.textContent = data.texts[values[step]];
        });
        all('.sites > li').forEach((site, place) => {
          site.querySelector('.word').textContent = data.texts[moment.sites[place]];
          site.querySelectorAll('.member').forEach((member, which) => {
            const state = moment.members[place][which], title = member.querySelector('title');
            member.setAttribute('class', 'member ' + state);
            member.querySelector('use').setAttribute('href', '#' + state);
            title.textContent = title.textContent.replace(/: [a-z ]*$/, ': ' + stateNames[state]);
          });
        });
        for (const links of [all('path.link'), all('text.link')]) {
          links.forEach((link, place) => {
            link.setAttribute('class', 'link ' + linkNames[moment.links[place]]);
          });
        }
      });

      const point = event => {
        const edge = tracks.getBoundingClientRect();
        go((event.clientX - edge.left) / edge.width);
      };
      one('.play').addEventListener('click', () => frame ? stop() : play());
      one('.back').addEventListener('click', () => {
        go(places.findLast(place => place < now - 1e-6) ?? 0);
      });
      one('.on').addEventListener('click', () => {
        go(places.find(place => place > now + 1e-6) ?? 1);
      });
      range.addEventListener('input', () => go(range.value / 1000));
      tracks.addEventListener('pointerdown', event => {
        tracks.setPointerCapture(event.pointerId);
        point(event);
      });
      tracks.addEventListener('pointermove', event => { if (event.buttons) point(event); });
      one('.controls').hidden = false;
      tracks.classList.add('live');
    }
    """#
}
