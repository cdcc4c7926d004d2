/** Small enough that a linear search is faster than hashing the string. */
const KEPT = 32;

/** Memoizes a pure function of a string for its most recent distinct arguments. */
export function memoizeRecent<Result>(answerTo: (text: string) => Result): (text: string) => Result {
  const texts: string[] = [];
  const answers: Result[] = [];
  let oldest = 0;
  return (text) => {
    const known = texts.indexOf(text);
    if (known >= 0) return answers[known]!;
    const answer = answerTo(text);
    texts[oldest] = text;
    answers[oldest] = answer;
    oldest = (oldest + 1) % KEPT;
    return answer;
  };
}
