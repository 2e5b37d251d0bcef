<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Illuminate\Support\Arr;
use Illuminate\Support\Str;
use InvalidArgumentException;
use Pogod\Laravel\Queue\Connector;

/**
 * Makes a [[worker]] of each supervisor in config/horizon.php, and says where the two differ.
 *
 * @internal
 */
final class Horizon
{
    private const ENVIRONMENT = 'production';
    private const COMMENT = '# The environment of Horizon: ';

    // The limits of pogod.toml.
    private const QUEUE_NAME = '~^(?=.{1,128}$)[^\s/[:cntrl:]]+$~D';
    private const MOST_PROCESSES = 1024;
    private const MOST_JOBS = 1_000_000;
    private const LONGEST_TIMEOUT = 365 * 24 * 3600;

    /** @var array<array-key, list<Supervisor>> those that run, by the queues of their workers */
    private array $takers = [];

    /** @param list<Supervisor> $supervisors */
    private function __construct(private readonly Plan $plan, private readonly array $supervisors)
    {
    }

    public static function isConfigured(): bool
    {
        return filled(config('horizon.environments'));
    }

    /** The environment that an earlier run has taken. */
    public static function environmentIn(string $toml): string
    {
        return preg_match('/^' . self::COMMENT . '(.+)$/m', $toml, $found) ? trim($found[1]) : self::ENVIRONMENT;
    }

    /** For a run that has not asked for Horizon. False: it has added no worker. */
    public static function offer(Plan $plan, string $environment): bool
    {
        if (!self::isConfigured()) {
            return false;
        }

        try {
            self::takeOver($plan, $environment);
        } catch (InvalidArgumentException $e) {
            $plan->urgent[] = "Horizon's queues have no workers. {$e->getMessage()} Then add --horizon --force.";

            return false;
        }
        $plan->notes[] = "The workers are those of Horizon's environment $environment.";

        return true;
    }

    /** Leaves the plan untouched if it throws. */
    public static function takeOver(Plan $plan, string $environment): void
    {
        $horizon = new self($plan, self::supervisors($environment));
        if ($environment !== self::ENVIRONMENT) {
            $plan->toml .= "\n" . self::COMMENT . Str::squish($environment) . "\n";
        }
        foreach ($horizon->supervisors as $supervisor) {
            $horizon->addWorker($supervisor);
        }
        foreach ($horizon->takers as $queue => $takers) {
            $horizon->addQueue((string) $queue, $takers);
        }

        $horizon->mentionOtherConnections();
        if (!isset($horizon->takers[$plan->defaultQueue])) {
            $plan->urgent[] = "Jobs that name no queue go to \"$plan->defaultQueue\". Add it to a [[worker]].";
        }
        if ($left = array_keys(array_filter(Arr::except(config('horizon'), ['defaults', 'environments'])))) {
            $plan->checks[] = 'Of config/horizon.php, these are not taken over: ' . implode(', ', $left) . '.';
        }
        $plan->todo[] = 'Keep Horizon until its jobs have moved. Then remove it, and the task horizon:snapshot.';
    }

    /** @return list<Supervisor> */
    public static function supervisors(string $environment): array
    {
        $all = array_replace_recursive(config('horizon.defaults') ?? [], self::environment($environment))
            ?: throw new InvalidArgumentException("In config/horizon.php, $environment has no supervisor.");

        $supervisors = [];
        foreach ($all as $name => $written) {
            if (!is_array($written)) {
                throw new InvalidArgumentException("In config/horizon.php, the supervisor $name is not an array.");
            }

            $worker = preg_replace('~[\s/]~', '-', (string) $name);
            while (isset($supervisors[$worker])) {
                $worker .= '-2';
            }
            $supervisors[$worker] = new Supervisor($worker, $written);
        }

        return array_values($supervisors);
    }

    /** @return array<array-key, mixed> the supervisors of the first pattern that fits */
    private static function environment(string $name): array
    {
        $all = config('horizon.environments')
            ?: throw new InvalidArgumentException('There is no config/horizon.php with environments.');

        return Arr::first($all, fn ($_, $pattern) => Str::is($pattern, $name))
            ?? throw new InvalidArgumentException("config/horizon.php has no environment $name. "
                . 'Choose one with --horizon-env: ' . implode(', ', array_keys($all)) . '.');
    }

    /** An earlier run has replaced the default connection. */
    private static function formerConnection(): string
    {
        return Connector::drives(config('queue.default')) ? 'redis' : (string) config('queue.default');
    }

    /** QUEUE_CONNECTION does not reach the jobs that name their connection. */
    private function mentionOtherConnections(): void
    {
        $connections = array_map(fn (Supervisor $s) => $s->text('connection'), $this->supervisors);
        foreach (array_diff(array_unique($connections), [self::formerConnection()]) as $name) {
            if (config("queue.connections.$name.driver") === 'redis') {
                $this->plan->urgent[] = "Jobs that name the connection $name still go to Redis, where only Horizon "
                    . 'takes them. docs/moving.md shows how to give that name to pogod.';
            }
        }
    }

    private function addWorker(Supervisor $supervisor): void
    {
        $queues = $this->queues($supervisor);
        $most = $this->atMost(self::MOST_PROCESSES, $supervisor->mostProcesses(), "processes of $supervisor->name");
        $least = min($most, $supervisor->leastProcesses());
        $jobs = $this->atMost(self::MOST_JOBS, $supervisor->number('maxJobs'), "max_jobs of $supervisor->name");

        $this->plan->addWorker($supervisor->name, $queues, [
            'processes' => $least,
            'max_processes' => $most > $least ? $most : null,
            'max_jobs' => $jobs ?: null,
            'env' => [
                'QUEUE_TRIES' => (string) $supervisor->number('maxTries'),
                'QUEUE_BACKOFF' => $supervisor->text('backoff') ?: null,
                'QUEUE_MEMORY' => $supervisor->has('memory') ? (string) $supervisor->number('memory') : null,
                'QUEUE_SLEEP' => $supervisor->has('sleep') ? (string) (float) $supervisor->text('sleep') : null,
                'QUEUE_FORCE' => $supervisor->text('force') ? '1' : null,
            ],
        ]);
        foreach ($supervisor->runs() ? $queues : [] as $queue) {
            $this->takers[$queue][] = $supervisor;
        }

        if ($supervisor->pools() > 1) {
            $this->plan->checks[] = "The worker $supervisor->name does not balance its queues: it empties the first "
                . 'one first. Give a queue that must not wait a [[worker]] of its own.';
        }
        if ($left = $supervisor->others()) {
            $this->plan->checks[] = "Check the worker $supervisor->name. pogod has nothing for: "
                . implode(', ', $left) . '.';
        }
    }

    /** @return list<string> */
    private function queues(Supervisor $supervisor): array
    {
        $queues = [];
        foreach ($supervisor->queues() as $queue) {
            if (!preg_match(self::QUEUE_NAME, $queue) || $queue === 'failures') {
                $this->plan->urgent[] = "The worker $supervisor->name does not take the jobs of \"$queue\". Rename "
                    . 'that queue: a name has 1 to 128 bytes without space or /, and "failures" is for notices.';
                continue;
            }

            $queues[] = $queue;
            if ($this->hasLostUnnamedJobs($supervisor, $queue)) {
                $queues[] = $this->plan->defaultQueue;
            }
        }

        return array_values(array_unique($queues));
    }

    /** Whether jobs that name no queue went to this one, and now go to one that no supervisor takes. */
    private function hasLostUnnamedJobs(Supervisor $supervisor, string $queue): bool
    {
        $connection = self::formerConnection();
        $now = $this->plan->defaultQueue;
        $takesThem = fn (Supervisor $other): bool => $other->runs() && in_array($now, $other->queues(), true);

        return $supervisor->text('connection') === $connection
            && $queue === Supervisor::queueOf($connection)
            && array_filter($this->supervisors, $takesThem) === [];
    }

    /**
     * In pogod the time-out belongs to the queue, and a queue to no connection.
     *
     * @param list<Supervisor> $takers
     */
    private function addQueue(string $queue, array $takers): void
    {
        $timeouts = array_map(fn (Supervisor $s) => $s->number('timeout') ?: self::LONGEST_TIMEOUT, $takers);
        $seconds = $this->atMost(self::LONGEST_TIMEOUT, max($timeouts), "seconds for a job of $queue");
        $this->plan->addQueue($queue, ['visibility_timeout' => "{$seconds}s"]);

        if (count(array_unique($timeouts)) > 1) {
            $this->plan->checks[] = "The supervisors of $queue differ in timeout. It has the longest, {$seconds}s.";
        }
        $connections = array_unique(array_map(fn (Supervisor $s) => $s->text('connection'), $takers));
        if (count($connections) > 1) {
            $this->plan->checks[] = 'The connections ' . implode(' and ', $connections) . " each had a queue $queue. "
                . 'In pogod it is one queue: rename one to keep their jobs apart.';
        }
    }

    private function atMost(int $limit, int $wanted, string $what): int
    {
        if ($wanted > $limit) {
            $this->plan->checks[] = "Check the $what: pogod allows $limit, not $wanted.";
        }

        return min($limit, $wanted);
    }
}
