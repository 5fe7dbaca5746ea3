// The author's texts that have links, each split by LinkedText so that every second part is one.
// All other text stays text.
const PARTS = new Map(data.scenes.flatMap(it => it.linkedTexts).map(it => [it.join(''), it]));

const linkTo = href =>
  Object.assign(html('a', href), { href, target: '_blank', rel: 'noreferrer', dir: 'ltr' });
const linked = (text = '') =>
  (PARTS.get(text) ?? [text]).map((part, at) => (at % 2 ? linkTo(part) : part));

// Returns copies of the links that a site has put in the footer. In a frame, they open a new tab.
const onwardLinks = (selector = 'a') =>
  [...byId('onward').querySelectorAll(selector)].map(link =>
    Object.assign(link.cloneNode(true), self === top ? {} : { target: '_blank' }),
  );
