<?php

declare(strict_types=1);

namespace Pogod\Scheduled;

use DateTimeInterface;
use Pogod\Answers\Clock;
use Pogod\Node\Gateway;
use Pogod\Node\TaskReport;

/**
 * Tells the node of the scheduled tasks that one process runs. It never throws, and a task never waits long for it.
 *
 * What the node has not confirmed is sent again with the next report. A frequent task is reported every few seconds,
 * with all its runs since, so that it does not fill the cluster's log.
 *
 * @internal
 */
final class Reporter
{
    /** Seconds to wait for the node: usually, after it has not answered in that time, and when no task follows. */
    private const WAIT = 0.25;
    private const WAIT_IN_OUTAGE = 0.01;
    private const WAIT_AT_END = 3.0;

    /** Seconds for which skips, and further runs of the same task, are gathered. */
    private const GATHER = 10.0;

    /** Seconds after which a list is not sent again, because a deployment may have outdated it. */
    private const LIST_LASTS = 60.0;

    /** Seconds without reports after the node did not want one. */
    private const SILENCE = 60.0;

    /** How many unconfirmed runs are kept. The oldest are dropped. */
    private const MOST_RUNS = 200;

    /** @var list<array<string, mixed>>|null */
    private ?array $list = null;

    /** @var array<string, TaskRun> by id */
    private array $runs = [];

    /** @var array<string, array<string, mixed>> the last of each task */
    private array $skips = [];

    /** @var array<string, float> by key: when the node was last told that the task begins */
    private array $announcedAt = [];

    /** The id of the last run of whose beginning the node was told. Its end must follow at once. */
    private ?string $announced = null;

    /** The run in this process that has begun, and not ended. */
    private ?TaskRun $running = null;

    private Aliases $aliases;
    private int $lastStart = 0;
    private float $listedAt = -INF;
    private float $sentAt = -INF;
    private TaskReport $lastReport = TaskReport::Recorded;

    /** @param int $slot of the schedule's run that this process is, in unix milliseconds */
    public function __construct(
        public readonly string $schedule,
        private int $slot = 0,
        private readonly ?Gateway $node = null,
    ) {
        $this->aliases = new Aliases();
    }

    /** For a process that a [[schedule]] has started. */
    public static function ofThisRun(): self
    {
        // @mago-expect analysis:array-to-string-conversion a variable of the environment is a text
        $variable = static fn (string $name): string => (string) ($_SERVER[$name] ?? getenv($name));

        return new self($variable('POGO_SCHEDULE'), 1000 * (int) strtotime($variable('POGO_SCHEDULED_AT')));
    }

    /** Says for which due time the next runs are. A remote scheduler has no [[schedule]] that would. */
    public function enterSlot(DateTimeInterface $due): void
    {
        $this->slot = Task::due($due);
    }

    /** @param list<Task> $tasks all that the application has; the node takes runs and skips only of these */
    public function list(array $tasks): void
    {
        $this->aliases = new Aliases($tasks);
        $entryOf = fn (Task $task): array => $task->jsonSerialize() + $this->aliases->fieldFor($task->key);
        $this->list = array_map($entryOf, $tasks);
        $this->listedAt = Clock::now();
        $this->send();
    }

    /** Begins a run that ends with this process at the latest. $next is when the task is due after it. */
    public function begin(string $key, ?DateTimeInterface $next): TaskRun
    {
        $run = $this->newRun($key, $next, []);
        $this->running = $run;
        if (Clock::now() - ($this->announcedAt[$key] ?? -INF) >= self::GATHER) {
            $this->announcedAt[$key] = Clock::now();
            $this->announced = $run->id();
            $this->keep($run);
            $this->send();
        }

        return $run;
    }

    /** Begins a run whose end another process reports. */
    public function beginInBackground(string $key, ?DateTimeInterface $next): TaskRun
    {
        $run = $this->newRun($key, $next, ['background' => true]);
        $this->keep($run);
        $this->send();

        return $run;
    }

    /** @param TaskRun $run one that has ended */
    public function end(TaskRun $run): void
    {
        $this->running = null;
        $this->keep($run);
        $run->id() === $this->announced ? $this->send() : $this->sendIfDue();
    }

    /** Reports the run that this process leaves unfinished, if there is one. */
    public function cutOff(string $why): void
    {
        if ($this->running !== null) {
            $this->end($this->running->cutOff($why, ''));
            $this->close();
        }
    }

    public function skip(string $key, ?DateTimeInterface $next, string $reason): void
    {
        $this->skips[$key] = ['key' => $key, 'next' => Task::due($next), 'at' => TaskRun::now(), 'reason' => $reason]
            + $this->aliases->fieldFor($key);
        $this->sendIfDue();
    }

    /** Sends what was gathered, unless the last report is recent. */
    public function sendIfDue(): void
    {
        if (Clock::now() - $this->sentAt >= self::GATHER) {
            $this->send();
        }
    }

    /** Sends all that is left. False: it may not have been recorded, and another try could help. */
    public function close(): bool
    {
        $this->send(self::WAIT_AT_END);

        return $this->lastReport !== TaskReport::Unconfirmed;
    }

    /** @param array<string, bool> $more */
    private function newRun(string $key, ?DateTimeInterface $next, array $more): TaskRun
    {
        $this->lastStart = max(TaskRun::now(), $this->lastStart + 1); // the node tells runs apart by it

        return new TaskRun($more + $this->aliases->fieldFor($key) + [
            'key' => $key,
            'next' => Task::due($next),
            'slot' => $this->slot,
            'started_at' => $this->lastStart,
            'outcome' => 'running',
        ]);
    }

    private function keep(TaskRun $run): void
    {
        $this->runs[$run->id()] = $run;
        if (count($this->runs) > self::MOST_RUNS) {
            array_shift($this->runs);
        }
    }

    private function send(?float $wait = null): void
    {
        $runs = array_map(static fn (TaskRun $run): array => $run->jsonSerialize(), array_values($this->runs));
        $report = array_filter(['runs' => $runs, 'skips' => array_values($this->skips)]);
        if ($this->list !== null && Clock::now() - $this->listedAt < self::LIST_LASTS) {
            $report['tasks'] = $this->list;
        }
        $isSilent = $this->lastReport === TaskReport::Unwanted && Clock::now() - $this->sentAt < self::SILENCE;
        if ($report === [] || $isSilent) {
            return;
        }

        $isAway = $this->lastReport === TaskReport::Unconfirmed && Clock::now() - $this->sentAt < self::GATHER;
        $wait ??= $isAway ? self::WAIT_IN_OUTAGE : self::WAIT;
        $this->lastReport = TaskReport::send($this->schedule, $report, $wait, $this->node);
        $this->sentAt = Clock::now();

        if ($this->lastReport !== TaskReport::Unconfirmed) {
            $this->list = null;
            $this->runs = $this->skips = [];
        }
    }
}
