// Where the keyboard layouts of Linux hosts have their characters, as in xkeyboard-config 2.35 to 2.42.

/** @param {string} keys */
const letters = (keys) => [...keys].map((key) => `Key${key}`);

const KEYS = [
  "Backquote", ...[..."1234567890"].map((digit) => `Digit${digit}`), "Minus", "Equal",
  ...letters("QWERTYUIOP"), "BracketLeft", "BracketRight",
  ...letters("ASDFGHJKL"), "Semicolon", "Quote", "Backslash",
  "IntlBackslash", ...letters("ZXCVBNM"), "Comma", "Period", "Slash"
];
const LEVELS = [[], ["ShiftLeft"], ["AltRight"]];

/**
 * The characters of KEYS on each of LEVELS. A space stands for none that is of use here.
 * @type {Record<string, string[]>}
 */
const CHARACTERS = {
  "en-US": [
    "`1234567890-=qwertyuiop[]asdfghjkl;'\\ zxcvbnm,./",
    "~!@#$%^&*()_+QWERTYUIOP{}ASDFGHJKL:\"| ZXCVBNM<>?"
  ],
  "en-GB": [
    "`1234567890-=qwertyuiop[]asdfghjkl;'#\\zxcvbnm,./",
    "¬!\"£$%^&*()_+QWERTYUIOP{}ASDFGHJKL:@~|ZXCVBNM<>?",
    "    €"
  ],
  de: [
    "ˆ1234567890ßˊqwertzuiopü+asdfghjklöä#<yxcvbnm,.-",
    "°!\"§$%&/()=?ˋQWERTZUIOPÜ*ASDFGHJKLÖÄ'>YXCVBNM;:_",
    "  ²³   {[]}\\ @ €        ~            |      µ"
  ],
  "de-CH": [
    "§1234567890'ˆqwertzuiopü¨asdfghjklöä$<yxcvbnm,.-",
    "°+\"*ç%&/()=?ˋQWERTZUIOPè!ASDFGHJKLéà£>YXCVBNM;:_",
    " |@#     ]}ˊ˜  €       [           { \\"
  ],
  fr: [
    "²&é\"'(-è_çà)=azertyuiopˆ$qsdfghjklmù*<wxcvbn,;:!",
    "~1234567890°+AZERTYUIOP¨£QSDFGHJKLM%µ>WXCVBN?./§",
    "   #{[|`\\^@]}  €"
  ],
  "fr-BE": [
    "²&é\"'(§è!çà)-azertyuiopˆ$qsdfghjklmùµ<wxcvbn,;:=",
    "³1234567890°_AZERTYUIOP¨*QSDFGHJKLM%£>WXCVBN?./+",
    " |@#  ^{[ }\\   €        ]         ˊ ˋ          ˜"
  ],
  "fr-CH": [
    "§1234567890'ˆqwertzuiopè¨asdfghjkléà$<yxcvbnm,.-",
    "°+\"*ç%&/()=?ˋQWERTZUIOPü!ASDFGHJKLöä£>YXCVBNM;:_",
    " |@#     ]}ˊ˜  €       [           { \\"
  ],
  es: [
    "º1234567890'¡qwertyuiopˋ+asdfghjklñˊç<zxcvbnm,.-",
    "ª!\"·$%&/()=?¿QWERTYUIOPˆ*ASDFGHJKLÑ¨Ç>ZXCVBNM;:_",
    "\\|@#~  {[]}    €                  ˜"
  ],
  "es-419": [
    "|1234567890'¿qwertyuiopˊ+asdfghjklñ{}<zxcvbnm,.-",
    "°!\"#$%&/()=?¡QWERTYUIOP¨*ASDFGHJKLÑ[]>ZXCVBNM;:_",
    "  @ ~      \\   €"
  ],
  it: [
    "\\1234567890'ìqwertyuiopè+asdfghjklòàù<zxcvbnm,.-",
    "|!\"£$%&/()=?^QWERTYUIOPé*ASDFGHJKLç°§>ZXCVBNM;:_",
    "       {[]}`~@ €                   #"
  ],
  pt: [
    "\\1234567890'«qwertyuiop+ˊasdfghjklçº˜<zxcvbnm,.-",
    "|!\"#$%&/()=?»QWERTYUIOP*ˋASDFGHJKLÇªˆ>ZXCVBNM;:_",
    "  @£   {[]}    €       ¨"
  ],
  "pt-BR": [
    "'1234567890-=qwertyuiopˊ[asdfghjklç˜]\\zxcvbnm,.;",
    "\"!@#$%¨&*()_+QWERTYUIOPˋ{ASDFGHJKLÇˆ}|ZXCVBNM<>:",
    "             /?                    ~"
  ],
  da: [
    "½1234567890+ˊqwertyuiopå¨asdfghjklæø'<zxcvbnm,.-",
    "§!\"#¤%&/()=?ˋQWERTYUIOPÅˆASDFGHJKLÆØ*>ZXCVBNM;:_",
    "  @£$  {[]} |  €        ˜            \\"
  ],
  nb: [
    "|1234567890+\\qwertyuiopå¨asdfghjkløæ'<zxcvbnm,.-",
    "§!\"#¤%&/()=?ˋQWERTYUIOPÅˆASDFGHJKLØÆ*>ZXCVBNM;:_",
    "  @£$  {[]} ˊ  €        ˜"
  ],
  sv: [
    "§1234567890+ˊqwertyuiopå¨asdfghjklöä'<zxcvbnm,.-",
    "½!\"#¤%&/()=?ˋQWERTYUIOPÅˆASDFGHJKLÖÄ*>ZXCVBNM;:_",
    "  @£$€ {[]}\\            ˜            |"
  ],
  fi: [
    "§1234567890+ˊqwertyuiopå¨asdfghjklöä'<zxcvbnm,.-",
    "½!\"#¤%&/()=?ˋQWERTYUIOPÅˆASDFGHJKLÖÄ*>ZXCVBNM;:_",
    "  @£$  {[]}\\   €        ˜            |"
  ],
  pl: [
    "`1234567890-=qwertyuiop[]asdfghjkl;'\\ zxcvbnm,./",
    "~!@#$%^&*()_+QWERTYUIOP{}ASDFGHJKL:\"| ZXCVBNM<>?",
    "     €         ę     ó   ąś      ł    żźć  ń"
  ],
  ru: [
    "ё1234567890-=йцукенгшщзхъфывапролджэ\\ ячсмитьбю.",
    "Ё!\"№;%:?*()_+ЙЦУКЕНГШЩЗХЪФЫВАПРОЛДЖЭ/ ЯЧСМИТЬБЮ,"
  ],
  ja: [
    " 1234567890-^qwertyuiop@[asdfghjkl;:] zxcvbnm,./",
    " !\"#$%&'()~=~QWERTYUIOP`{ASDFGHJKL+*} ZXCVBNM<>?"
  ]
};
CHARACTERS.ko = CHARACTERS["en-US"];

/** Each dead key as the table shows it, its combining accent, the letters that take it, and what it gives alone. */
const DEAD_KEYS = [
  ["ˋ", "\u0300", "aeiou", "`"], ["ˊ", "\u0301", "aeiouy"], ["ˆ", "\u0302", "aeiou", "^"],
  ["˜", "\u0303", "ano", "~"], ["¨", "\u0308", "aeiouy"]
];

/**
 * Returns the key combinations that type a text, or nothing if the layout lacks one of its characters.
 * @param {string} layout
 * @param {string} text
 * @returns {string[][] | undefined}
 */
export function chordsFor(layout, text) {
  const chords = [...text].flatMap((character) => keystrokes(layout, character)).map((key) => chordFor(layout, key));
  return chords.every((chord) => chord.length > 0) ? chords : undefined;
}

/** @type {(layout: string, code: string, hasShift: boolean, hasCapsLock: boolean) => string | undefined} */
export function characterAt(layout, code, hasShift, hasCapsLock) {
  const character = CHARACTERS[layout][Number(hasShift)][KEYS.indexOf(code)];
  return !hasCapsLock ? character : hasShift ? character?.toLowerCase() : character?.toUpperCase();
}

/** @type {(layout: string, character: string) => string[]} a dead key and the next one, where there is no other way */
function keystrokes(layout, character) {
  if (DEAD_KEYS.some(([dead]) => dead === character)) {
    return [""];
  }
  if (chordFor(layout, character).length > 0) {
    return [character];
  }
  const [letter, ...accents] = character.normalize("NFD");
  const [dead, , , alone] = DEAD_KEYS.find(([, accent, takers, spacing]) =>
    character === spacing || accents.join("") === accent && takers.includes(letter.toLowerCase())) ?? [""];
  return [dead, character === alone ? " " : letter];
}

/** @type {(layout: string, character: string) => string[]} empty if no key has the character */
function chordFor(layout, character) {
  if (character === " ") {
    return ["Space"];
  }
  const level = character ? CHARACTERS[layout].findIndex((characters) => characters.includes(character)) : -1;
  return level < 0 ? [] : [...LEVELS[level], KEYS[CHARACTERS[layout][level].indexOf(character)]];
}
