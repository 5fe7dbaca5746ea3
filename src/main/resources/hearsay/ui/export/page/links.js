// Turns the web addresses in an author's text into links, as LinkedText does for the handout. All
// other text stays text.
const ADDRESS = new RegExp(`(${data.addressPattern})`, 'u');

const linkTo = href =>
  Object.assign(html('a', href), { href, target: '_blank', rel: 'noreferrer', dir: 'ltr' });
const linked = (text = '') => text.split(ADDRESS).map((part, at) => (at % 2 ? linkTo(part) : part));

// Returns copies of the links that a site has put in the footer. In a frame, they open a new tab.
const onwardLinks = (selector = 'a') =>
  [...byId('onward').querySelectorAll(selector)].map(link =>
    Object.assign(link.cloneNode(true), self === top ? {} : { target: '_blank' }),
  );
