// Turns the web addresses in an author's text into links. All other text stays text.
const ADDRESS = new RegExp(`(${data.addressPattern})`);

const linked = (text = '') =>
  text
    .split(ADDRESS)
    .map((part, at) => (at % 2 ? Object.assign(html('a', part), { href: part }) : part));
