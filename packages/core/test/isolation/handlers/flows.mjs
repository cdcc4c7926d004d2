export default async function (job, context) {
  return (
    job.payload ?? { flow: context.flow, dependencies: await context.dependencies(), batch: await context.batch() }
  );
}
