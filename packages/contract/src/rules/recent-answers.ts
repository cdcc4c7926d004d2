/** So few that comparing a text with each takes less time than hashing it. */
const KEPT = 32;

/** A pure function of a text, which is not called again for one of the last texts that it was called for. */
export function withRecentAnswers<Answer>(answerTo: (text: string) => Answer): (text: string) => Answer {
  const texts: string[] = [];
  const answers: Answer[] = [];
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
