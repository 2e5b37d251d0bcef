<?php

declare(strict_types=1);

namespace Pogod\Laravel\Check;

use Illuminate\Console\Scheduling\Event;
use Illuminate\Console\Scheduling\Schedule;
use Illuminate\Support\Facades\Queue;
use Pogod\Check\Application;
use Pogod\Check\Backlog;
use Pogod\Check\Finding;
use Pogod\Check\FrameworkVersion;
use Pogod\Check\Machine;
use Pogod\Check\Probe;
use Pogod\Check\ProcessEnvironment;
use Pogod\Check\Scheduler;
use Pogod\Laravel\Horizon\Supervisor;
use Pogod\Laravel\Node;
use Pogod\Laravel\Payload\Options;
use Pogod\Laravel\Schedule\RemoteRun;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Scheduled\RemoteScheduler;
use RuntimeException;

/** @internal */
final class LaravelApplication implements Application
{
    public const LAST_TESTED = '13.31';

    public function __construct(private readonly FormerConnections $former)
    {
    }

    public function environment(): ProcessEnvironment
    {
        return ProbeJob::environment();
    }

    public function framework(): FrameworkVersion
    {
        return new FrameworkVersion('Laravel', app()->version(), self::LAST_TESTED);
    }

    public function restartCommand(): string
    {
        return 'php artisan queue:restart';
    }

    public function connections(): array
    {
        $former = array_map(Replaced::present(...), $this->former->all());
        $feeding = array_filter($former, static fn (string $name): bool => !QueueConfig::isPogod($name));
        $replaced = array_filter(Replaced::names(), QueueConfig::isPogod(...));
        $default = self::defaultConnection();

        $findings = $this->strayHorizon();
        foreach (array_diff(Replaced::names(), $replaced) as $name) {
            $findings[] = Finding::problem(
                Replaced::VARIABLE . " names \"$name\" in vain.",
                'It takes the connections of config/queue.php, but not sync, or one that has a NAME-old there.',
            );
        }
        if ($feeding !== []) {
            $findings[] = Finding::problem(
                'Jobs for ' . Finding::quoted($feeding) . ' still go to the former queue.',
                array_diff($feeding, Replaced::names()) === []
                    ? Replaced::VARIABLE . ' has no effect on them: see above.'
                    : 'Write in .env: ' . Replaced::VARIABLE . '=' . implode(',', [...$replaced, ...$feeding]),
            );
        }
        if (!QueueConfig::isPogod($default) && !in_array($default, $feeding, true)) {
            $findings[] = Finding::problem("Jobs go to \"$default\".", env('QUEUE_CONNECTION') === 'pogod'
                ? "QUEUE_CONNECTION has no effect. config/queue.php needs: 'default' => env('QUEUE_CONNECTION')"
                : 'Write in .env: QUEUE_CONNECTION=pogod');
        }

        return $findings ?: [Finding::ok('Jobs for ' . Finding::quoted($this->usedConnections()) . ' go to pogod.')];
    }

    public function transactions(): array
    {
        return (new Transactions())->findings($this->former->all());
    }

    public function backlog(): array
    {
        $findings = [];
        foreach ($this->former->distinct() as $connection) {
            $name = Replaced::present($connection);
            $findings[] = (new Backlog($name, "php artisan queue:work $connection"))->finding(
                fn (): array => $this->former->waiting($connection),
                FormerConnections::isMovable($connection) ? "php artisan pogod:move $name pogod" : null,
            );
        }
        foreach (array_diff($this->former->withJobs(), $this->former->all()) as $name) {
            $remedy = 'Keep its workers, or add it to ' . Replaced::VARIABLE . '.';
            $findings[] = Finding::note("The connection \"$name\" has jobs too, which pogod does not run.", $remedy);
        }

        return array_values(array_filter($findings));
    }

    public function formerFailures(): array
    {
        return (new FormerFailedJobs($this->former->all()))->findings();
    }

    public function queues(): array
    {
        // @mago-expect analysis:non-existent-method the connection is a PogodQueue
        $forwarded = static fn (string $name): string => QueueConfig::isPogod($name)
            ? Queue::connection($name)->getQueue(null)
            : QueueConfig::queueOf($name);

        $queues = array_map($forwarded, $this->usedConnections());
        foreach ($this->former->supervisors() as $supervisor) {
            array_push($queues, ...$supervisor->queues());
        }
        foreach ($this->former->distinct() as $connection) {
            $waiting = rescue(fn (): array => $this->former->waiting($connection), [], report: false);
            array_push($queues, ...array_keys($waiting));
        }

        return array_values(array_unique(array_map(strval(...), $queues)));
    }

    public function pushProbe(string $queue, string $probe): string
    {
        $payload = (new ProbeJob($probe))->payload();
        $answer = Node::gateway()->push($queue, $payload, ['priority' => Probe::PRIORITY] + Options::of($payload));

        return $answer->expect("push to $queue", RuntimeException::class)['id'];
    }

    public function schedulers(): array
    {
        $runsHere = static fn (Event $task): bool => $task->runsInEnvironment(app()->environment());

        // The installer adds a scheduler only to a pogod.toml, and an application with a remote node has none.
        $otherwise = is_file(base_path('pogod.toml'))
            ? 'Otherwise deploy what `php artisan pogod:install --scheduler` writes, or add this to your crontab:'
            : 'Otherwise add this to your crontab:';

        return array_filter(app(Schedule::class)->events(), $runsHere) === [] ? [] : [new Scheduler(
            'The scheduler',
            '/\bartisan\b.* schedule:(run|work)\b/',
            RemoteScheduler::scheduleOf(RemoteRun::name()),
            [
                $otherwise,
                '* * * * * php ' . escapeshellarg(Machine::lasting(base_path()) . '/artisan') . ' schedule:run',
            ],
        )];
    }

    /** @return list<Finding> */
    private function strayHorizon(): array
    {
        $isReplaced = static fn (Supervisor $one): bool => QueueConfig::isPogod($one->text('connection'));
        $process = array_filter($this->former->supervisors(), $isReplaced) === []
            ? null
            : (new Machine(base_path()))->whatRuns('/\bartisan horizon( |$)/');

        return $process === null ? [] : [Finding::problem(
            "Horizon still runs, as $process, although pogod has its connection.",
            'Stop it, and give it this line in supervisord: autostart=false',
        )];
    }

    /** @return list<string> the default one, and those that the application has given to pogod */
    private function usedConnections(): array
    {
        $given = array_diff(QueueConfig::pogodConnections(), ['pogod']);

        return array_values(array_unique([self::defaultConnection(), ...$given]));
    }

    /** The driver failover uses the first of its connections. */
    private static function defaultConnection(): string
    {
        $name = (string) config('queue.default');

        return config("queue.connections.$name.connections.0") ?? $name;
    }
}
