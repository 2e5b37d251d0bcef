<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Closure;
use InvalidArgumentException;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\SqliteTransactions;
use Symfony\Component\Console\Input\InputInterface;

/**
 * Decides from the options which stages a run plans: the queue, the scheduler, locks, WebSockets and pages. A stage
 * that an earlier run has set up stays, and one that it has left out needs its option.
 *
 * @internal
 */
final class Stages
{
    private readonly Installation $before;
    private readonly Plan $plan;

    /** @param Closure(string): bool $agrees asks the user */
    public function __construct(private readonly InputInterface $input, private readonly Closure $agrees)
    {
        $this->before = new Installation();
        $this->plan = new Plan();
    }

    public function replacing(): Replacing
    {
        return match (true) {
            $this->has('remote') => Replacing::Nothing,
            $this->has('force') => Replacing::All,
            $this->onlyAdds() || ($this->before->hasWorkers() && !$this->has('horizon')) => Replacing::Nothing,
            default => Replacing::Refused,
        };
    }

    /** @throws InvalidArgumentException */
    public function plan(): Plan
    {
        if ($this->replacing() === Replacing::Nothing) {
            $this->plan->toml = (string) $this->before->toml;
        }
        match (true) {
            $this->has('remote') => $this->planRemote(),
            $this->onlyAdds() => $this->planAdditions(),
            default => $this->planAll(),
        };

        return $this->plan;
    }

    /** Whether the options name later stages of an installation that exists. */
    private function onlyAdds(): bool
    {
        if ($this->has('force', 'horizon', 'queue-only') || !$this->before->exists()) {
            return false;
        }

        return $this->has('scheduler', 'broadcasting', 'reverb', 'pages', 'octane')
            ? $this->before->toml !== null
            : $this->has('cache') || $this->asksForOutbox();
    }

    private function planAdditions(): void
    {
        if ($this->has('scheduler')) {
            Schedule::takeOver($this->plan);
        }
        if ($this->has('pages', 'octane')) {
            PagesSetup::takeOver($this->plan);
        }
        if ($this->has('octane')) {
            Octane::takeOver($this->plan);
        }
        if ($this->has('cache')) {
            CacheStore::choose($this->plan, $this->input->getOption('cache'));
        }
        if ($this->has('broadcasting', 'reverb')) {
            $this->planBroadcasting();
        }
        if ($this->asksForOutbox()) {
            $this->planOutbox();
        }
    }

    private function planRemote(): void
    {
        foreach (['scheduler', 'broadcasting', 'reverb', 'pages', 'octane'] as $option) {
            if ($this->has($option)) {
                throw new InvalidArgumentException("--$option needs a pogod.toml, and --remote writes none.");
            }
        }

        $this->plan->isRemote = true;
        if (!config('services.pogod.url')) {
            $this->plan->urgent[] = 'Set POGOD_URL and POGOD_TOKEN. `pogod init --remote` sets a node up for them.';
        }

        QueueConnection::takeOver($this->plan);
        if ($this->has('horizon')) {
            Horizon::takeOver($this->plan, (string) $this->input->getOption('horizon-env'));
        } elseif (!$this->has('no-horizon')) {
            Horizon::offer($this->plan, (string) $this->input->getOption('horizon-env'));
        }
        $this->planCache();
        $this->planSqlite();
        $this->planOutbox();
        Dashboard::mention($this->plan);
    }

    private function planAll(): void
    {
        $isStage = $this->has('scheduler', 'broadcasting', 'pages') && !$this->has('queue-only', 'force', 'horizon');
        if ($isStage) {
            throw new InvalidArgumentException(
                'There is no installation with a pogod.toml to add to. Run pogod:install --queue-only first.',
            );
        }

        if ($this->has('scheduler') || $this->includes($this->before->names(Schedule::SCRIPT))) {
            Schedule::takeOver($this->plan);
        }
        $this->planQueue();
        $this->planCache();
        $this->planPages();
        if ($this->has('broadcasting', 'reverb') || $this->includes($this->before->hasWebSockets())) {
            $this->planBroadcasting();
        }
        $this->planSqlite();
        $this->planOutbox();
        Dashboard::mention($this->plan);

        if (!$this->before->hasWorkers()) {
            $this->plan->todo[] = PagesSetup::areServed($this->plan->toml)
                ? 'In deployments, replace queue:restart and horizon:terminate by `pogod php reload`.'
                : "In deployments, run queue:restart, which reaches pogod's workers too.";
        }
    }

    /** @param bool $wasSetUp by an earlier run */
    private function includes(bool $wasSetUp): bool
    {
        return $this->before->hasWorkers() ? $wasSetUp : !$this->has('queue-only');
    }

    private function planQueue(): void
    {
        QueueConnection::takeOver($this->plan);
        if ($this->replacing() === Replacing::Nothing) {
            return;
        }

        $environment = $this->input->hasParameterOption('--horizon-env', true)
            ? (string) $this->input->getOption('horizon-env')
            : Horizon::environmentIn((string) $this->before->toml);
        if ($this->has('horizon')) {
            Horizon::takeOver($this->plan, $environment);
        } elseif ($this->has('no-horizon') || !Horizon::offer($this->plan, $environment)) {
            QueueConnection::addWorker($this->plan);
        }
    }

    private function planCache(): void
    {
        $mayChange = QueueConnection::wasSync() && !$this->before->exists() && !$this->has('queue-only', 'remote');

        match (true) {
            $this->has('cache') => CacheStore::choose($this->plan, $this->input->getOption('cache')),
            $mayChange => CacheStore::offer($this->plan),
            default => CacheStore::leave($this->plan),
        };
    }

    private function planPages(): void
    {
        if (!$this->has('pages', 'octane') && !$this->includes(PagesSetup::areServed((string) $this->before->toml))) {
            if ($this->replacing() !== Replacing::Nothing) {
                PagesSetup::leave($this->plan);
            }

            return;
        }

        PagesSetup::takeOver($this->plan);
        if ($this->has('octane')) {
            Octane::takeOver($this->plan);
        } elseif (Octane::isInstalled()) {
            $question = 'Octane is installed. Serve the pages with its worker?';
            $this->before->names(Octane::WORKER) || ($this->agrees)($question)
                ? Octane::takeOver($this->plan)
                : $this->plan->checks[] = 'Each page boots Laravel anew. For Octane, run pogod:install --octane.';
        }
    }

    private function planBroadcasting(): void
    {
        match (true) {
            $this->has('reverb') => Broadcasting::takeOverReverb($this->plan),
            $this->has('broadcasting') => Broadcasting::takeOver($this->plan),
            default => Broadcasting::offer($this->plan),
        };
    }

    private function planSqlite(): void
    {
        $used = [
            config('database.default'),
            config('queue.batching.database'),
            config('cache.stores.' . CacheStore::former() . '.connection'),
        ];

        if (array_intersect(SqliteTransactions::deferred(), $used)) {
            $this->plan->env[SqliteTransactions::VARIABLE] = SqliteTransactions::MODE;
            $this->plan->notes[] = SqliteTransactions::VARIABLE . " lets SQLite's transactions wait for each other. "
                . 'Without it, workers fail with "database is locked".';
        }
    }

    private function planOutbox(): void
    {
        $default = (string) config('database.default');
        $question = "Add an outbox to $default, so that a job exists exactly when its transaction has committed?";
        $present = OutboxSetup::connections($this->plan);

        if ($this->asksForOutbox()) {
            $named = Outboxes::namesIn($this->input->getOption('outbox'));
            OutboxSetup::add($this->plan, $named ?: $present ?: [$default]);
        } elseif ($present !== [] || $this->before->names(OutboxSetup::SCRIPT)) {
            OutboxSetup::add($this->plan, []);
        } elseif (OutboxSetup::isPossible()) {
            ($this->agrees)($question)
                ? OutboxSetup::add($this->plan, [$default])
                : $this->plan->notes[] = 'To commit jobs with your transactions, run pogod:install --outbox.';
        }
    }

    /** The option may have no value. */
    private function asksForOutbox(): bool
    {
        return $this->input->hasParameterOption('--outbox', true) && $this->input->getOption('outbox') !== false;
    }

    /** Whether any of the options is given. */
    private function has(string ...$options): bool
    {
        $isGiven = fn (string $name): bool => !in_array($this->input->getOption($name), [null, false], true);

        return array_filter($options, $isGiven) !== [];
    }
}
