import { describedValue, perStore } from '@holdfast/contract/internal';

export const DEFAULT_DIRECTORY = 'data/queue';

export const CONFIG_MODULE_HINT =
  "If it is set in a .env file, check that ConfigModule's validate function returns it.";

/** `test` is not listed, because teams deploy with it, and a known test runner gets a temporary directory instead. */
const LOCAL_ENVIRONMENTS = ['', 'development', 'dev', 'local'];

/** Hosts set these in a running instance. Names of applications are avoided, because developers set those for CLIs. */
const HOST_VARIABLES = [
  'KUBERNETES_SERVICE_HOST',
  'DYNO', // Heroku
  'FLY_MACHINE_ID',
  'RAILWAY_REPLICA_ID',
  'RENDER_INSTANCE_ID',
  'K_SERVICE', // Cloud Run
  'CLOUD_RUN_JOB',
  'ECS_CONTAINER_METADATA_URI_V4',
];

export interface DirectoryNotice {
  readonly text: string;
  readonly isWarning: boolean;
}

/** Has a notice for the boot line if `logStore` has opened the store in the default directory. */
export const defaultDirectoryOf = perStore((): { notice?: DirectoryNotice } => ({}));

/** Says that the default directory is in use. It is a warning if the process appears to be deployed. */
export function defaultDirectoryNotice(acceptDataLoss: boolean): DirectoryNotice {
  const text = `QUEUE_DIRECTORY is not set in process.env, so jobs are in the default directory, ${DEFAULT_DIRECTORY}.`;
  const sign = acceptDataLoss ? undefined : signOfDeployment();
  if (sign === undefined) return { text, isWarning: false };
  return {
    text:
      `${text} ${sign}, which suggests a deployment, and the next one may delete that directory with its jobs. ` +
      `Set QUEUE_DIRECTORY to an absolute path that deployments do not replace. ${CONFIG_MODULE_HINT}`,
    isWarning: true,
  };
}

function signOfDeployment(): string | undefined {
  const { NODE_ENV = '' } = process.env;
  // On Windows, `set NODE_ENV=development && …` leaves a space in the value.
  if (!LOCAL_ENVIRONMENTS.includes(NODE_ENV.trim().toLowerCase())) return `NODE_ENV is ${describedValue(NODE_ENV)}`;
  const variable = HOST_VARIABLES.find((name) => process.env[name]);
  return variable === undefined ? undefined : `${variable} is set`;
}
