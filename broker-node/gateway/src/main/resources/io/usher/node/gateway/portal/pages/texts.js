// The texts of the pages, in the user's language. A further language needs a file in texts/ and a line here.
export const LANGUAGES = { en: "English", de: "Deutsch" };

export const language = [localStorage.getItem("language") ?? "", ...navigator.languages]
  .map((tag) => tag.slice(0, 2))
  .find((code) => Object.hasOwn(LANGUAGES, code)) ?? "en";

const texts = await (await fetch(new URL(`texts/${language}.json`, import.meta.url))).json();

// A text with its {placeholders} filled in. Values are isolated, so that their direction does not turn the sentence.
export function text(key, values = {}) {
  return texts[key].replace(/\{(\w+)\}/g, (whole, name) => `\u2068${values[name]}\u2069`);
}

// The sentence for a reason that the gateway gave.
export function problem(code) {
  if (Object.hasOwn(texts.problems, code)) {
    return texts.problems[code];
  }
  return text("otherProblem", { code: /^[a-z_]{1,40}$/.test(code) ? code : "?" });
}

// Fills the elements that name their text or label.
export function translatePage() {
  document.documentElement.lang = language;
  for (const element of document.querySelectorAll("[data-text]")) {
    element.textContent = text(element.dataset.text);
  }
  for (const element of document.querySelectorAll("[data-label]")) {
    const label = text(element.dataset.label);
    element.setAttribute("aria-label", label);
    if (element.matches("input")) {
      element.placeholder = label;
    } else if (!element.matches("nav")) {
      element.title = label;
    }
  }
}
