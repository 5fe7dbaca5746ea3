// ESLint's configuration for the scripts of the exported web page. `.ci/check-scripts` uses it.
const fs = require('node:fs');
const path = require('node:path');
const { configs } = require('@eslint/js');
const globals = require('globals');

// The page joins its scripts into one. Each is therefore checked with the others behind it, so that
// a name is undefined or unused only if it is so in all of them.
const joined = {
  preprocess(text, file) {
    const folder = path.dirname(file);
    const others = fs
      .readdirSync(folder)
      .filter(name => name.endsWith('.js') && name !== path.basename(file))
      .map(name => fs.readFileSync(path.join(folder, name), 'utf8'));
    return [text + others.join('')];
  },
  postprocess([messages], file) {
    const lines = fs.readFileSync(file, 'utf8').split('\n').length;
    return messages.filter(message => message.fatal || message.line < lines);
  },
};

module.exports = [
  configs.recommended,
  {
    processor: joined,
    languageOptions: { globals: globals.browser },
    rules: { 'max-len': ['error', 100] },
  },
];
