export default async function build({ payload }, { step, stream }) {
  await step.run('build', () => {
    for (let line = 0; line < payload.lines; line++) stream(String(line).padEnd(100_000));
  });
  await step.sleep('pause', 1);
  stream('x'.repeat(3_000_000));
}
