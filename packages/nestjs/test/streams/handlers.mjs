export default {
  words({ payload }, { stream }) {
    for (const word of payload) stream(word);
  },
};
