// An anchor finds a press again after the lecture has been edited, which its number cannot do.
// It has the content of the press, and the traits that tell it from others with that content.
const questionOf = press => press.scene.questions[press.question];

const askedContent = (words, choices) => JSON.stringify([words, choices]);
const contentOf = press =>
  press.kind === 'ask' && questionOf(press)
    ? askedContent(
        press.words,
        questionOf(press).choices.map(it => [it.text, it.isRight]),
      )
    : JSON.stringify([press.kind, press.words, press.step]);

const contents = data.isStory ? presses.map(contentOf) : [];
const pressesWith = content => presses.filter(it => contents[it.index] === content);

// The traits of each press with a content, the most telling first. The first one is common to all,
// and the last two never are. The last one outlasts a new title of the press's own scene.
function traitsOf(twins) {
  const near = (press, offset) =>
    presses[press.index + offset]?.scene === press.scene ? contents[press.index + offset] : '';
  return twins.map(press => {
    const title = press.scene.title;
    const namesakes = twins.filter(it => it.scene.title === title);
    const after = near(press, 1) + near(press, 2);
    const rank = `${namesakes.indexOf(press)}/${namesakes.length} ${title}`;
    const among = JSON.stringify(twins.map(it => it !== press && it.scene.title));
    return ['', title, near(press, -1) + after, after, rank, among];
  });
}

// It omits each trait that a twin shares, so that it never leads to the twin once its own press has
// been removed.
function anchorOf(press) {
  const twins = pressesWith(contents[press.index]);
  const all = traitsOf(twins);
  const own = all[twins.indexOf(press)];
  const isShared = at => all.some(it => it !== own && it[at] === own[at]);
  return [contents[press.index], own.map((trait, at) => (isShared(at) ? null : trait))];
}

// Returns nothing if the press is gone, or the anchor is damaged.
const pressAt = anchor =>
  attempt(() => {
    const [content, traits] = anchor;
    const twins = pressesWith(content);
    const likeness = traitsOf(twins).map(own =>
      own.reduce((sum, trait, at) => 2 * sum + (trait === traits[at]), 0),
    );
    return twins[likeness.indexOf(Math.max(1, ...likeness))];
  });
