import type {
  JobResponse,
  JobsResponse,
  LeasesResponse,
  OverviewResponse,
  QueueSummary,
  RedrivesResponse,
  SchedulesResponse,
  StorageResponse,
} from '@holdfast/contract';

/** A client for the demo's admin API. */
export class AdminClient {
  readonly #shopUrl: string;
  readonly #base: string;

  constructor(shopUrl: string) {
    this.#shopUrl = shopUrl;
    this.#base = `${shopUrl}/admin/queues/api/v1`;
  }

  storage(): Promise<StorageResponse> {
    return this.#get('storage');
  }

  leases(): Promise<LeasesResponse> {
    return this.#get('leases');
  }

  job(id: string): Promise<JobResponse> {
    return this.#get(`jobs/${encodeURIComponent(id)}`);
  }

  jobs(queue: string): Promise<JobsResponse> {
    return this.#get(`jobs?queue=${encodeURIComponent(queue)}&limit=200`);
  }

  deadJobs(queue: string): Promise<JobsResponse> {
    return this.#get(`jobs?state=dead&queue=${encodeURIComponent(queue)}&limit=200`);
  }

  async queues(): Promise<readonly QueueSummary[]> {
    return (await this.#get<OverviewResponse>('overview')).queues;
  }

  async queue(name: string): Promise<QueueSummary> {
    const found = (await this.queues()).find((queue) => queue.name === name);
    if (found === undefined) throw new Error(`Queue "${name}" does not exist.`);
    return found;
  }

  /** Counts the scheduled, ready and running jobs. */
  async unfinished(name: string): Promise<number> {
    const { counts } = await this.queue(name);
    return counts.scheduled + counts.ready + counts.leased;
  }

  redriveAllDead(queue: string): Promise<RedrivesResponse> {
    return this.#post('redrives', { allDead: { queue } });
  }

  async pauseSchedules(): Promise<void> {
    const { schedules } = await this.#get<SchedulesResponse>('schedules');
    for (const { queue, key } of schedules) await this.#post('schedules/pause', { queue, key });
  }

  #post<Result>(path: string, body: unknown): Promise<Result> {
    return this.#fetch(path, {
      method: 'POST',
      // The headers that the API's same-origin check requires.
      headers: { 'Content-Type': 'application/json', 'X-Holdfast-Request': '1', Origin: this.#shopUrl },
      body: JSON.stringify(body),
    });
  }

  #get<Result>(path: string): Promise<Result> {
    return this.#fetch(path);
  }

  async #fetch<Result>(path: string, request?: RequestInit): Promise<Result> {
    const response = await fetch(`${this.#base}/${path}`, request);
    if (!response.ok) throw new Error(`${path} returned ${response.status}: ${await response.text()}`);
    return (await response.json()) as Result;
  }
}
