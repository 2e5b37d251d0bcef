<?php

declare(strict_types=1);

namespace Pogod\Laravel\Install;

use Closure;
use InvalidArgumentException;
use Pogod\Laravel\Dashboard\Routes;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\QueueConfig;
use Pogod\Laravel\Settings\Replaced;
use Pogod\Laravel\SqliteTransactions;
use Pogod\Settings\Parse;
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
        $hasWorkers = $this->has('remote') ? $this->before->workToml !== null : $this->before->hasWorkers();

        return match (true) {
            $this->has('force') => Replacing::All,
            $this->onlyAdds() || ($hasWorkers && !$this->has('horizon')) => Replacing::Nothing,
            default => Replacing::Refused,
        };
    }

    /** @throws InvalidArgumentException */
    public function plan(): Plan
    {
        if ($this->has('remote') || $this->replacing() === Replacing::Nothing) {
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
        if ($this->has('remote', 'force', 'horizon', 'queue-only', 'from') || !$this->before->exists()) {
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
        $this->planCache();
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
        if ($this->replacing() === Replacing::Nothing) {
            $this->plan->notes[] = WorkFile::NAME . ' stays as it is. --force would write it anew.';
        }

        $this->planQueue();
        $this->planCache();
        $this->planSqlite();
        $this->planOutbox();
    }

    private function planAll(): void
    {
        $setsUpQueue = $this->has('queue-only', 'force', 'horizon', 'from');
        if ($this->has('scheduler', 'broadcasting', 'pages') && !$setsUpQueue) {
            throw new InvalidArgumentException(
                'There is no installation with a pogod.toml to add to. Run pogod:install --queue-only first.',
            );
        }

        if ($this->replacing() !== Replacing::Nothing) {
            DataDirectory::choose($this->plan, $this->before);
        }
        if ($this->has('scheduler') || $this->includes($this->before->names(Schedule::SCRIPT))) {
            Schedule::takeOver($this->plan);
        }
        $this->plan->scripts[] = QueueConnection::SCRIPT;
        $this->planQueue();
        $this->planCache();
        $this->planPages();
        $hadWebSockets = Toml::of($this->before->toml)->has('[[websocket.app]]');
        if ($this->has('broadcasting', 'reverb') || $this->includes($hadWebSockets)) {
            $this->planBroadcasting();
        }
        $this->planSqlite();
        $this->planOutbox();

        if (!$this->before->hasWorkers() && PagesSetup::areServed($this->plan->toml)) {
            $this->plan->todo[] = 'In deployments, replace queue:restart and horizon:terminate by `pogod php reload`.';
        }
        $config = config('services.pogod.dashboard');
        if (Parse::isOn($config['enabled']) && !$this->has('queue-only')) {
            $this->plan->notes[] = "The dashboard is at {$config['domain']}/" . Routes::path() . '. '
                . 'Outside the environment local it needs the gate viewPogod or operatePogod: '
                . 'see `pogod help docs/dashboard.md`.';
        }
    }

    /** @param bool $wasSetUp by an earlier run */
    private function includes(bool $wasSetUp): bool
    {
        return $this->before->hasWorkers() ? $wasSetUp : !$this->has('queue-only');
    }

    private function planQueue(): void
    {
        $former = $this->plan->isRemote ? $this->before->workToml : $this->before->toml;
        $environment = $this->input->hasParameterOption('--horizon-env', true)
            ? (string) $this->input->getOption('horizon-env')
            : Horizon::environmentIn((string) $former);
        $replaced = $this->planConnections($this->has('no-horizon') ? null : $environment);
        if ($this->replacing() === Replacing::Nothing) {
            return;
        }

        if ($this->has('horizon')) {
            Horizon::takeOver($this->plan, $environment);
        } elseif ($this->has('no-horizon') || !Horizon::offer($this->plan, $environment)) {
            $this->plan->isRemote
                ? WorkFile::addDefault($this->plan)
                : QueueConnection::addWorker($this->plan, $replaced);
        }
        if ($replaced !== []) {
            FromOption::complete($this->plan, $replaced);
        }
    }

    /** @return list<string> those that pogod replaces */
    private function planConnections(?string $horizonEnvironment): array
    {
        $isNamed = $this->input->hasParameterOption('--from', true);
        $names = $isNamed
            ? FromOption::named((string) $this->input->getOption('from'), $horizonEnvironment)
            : FromOption::remembered((string) $this->before->toml);

        $this->plan->defaultQueue = QueueConfig::queueOf($names[0] ?? (string) config('queue.default'));
        if ($names === []) {
            QueueConnection::takeOver($this->plan);
        } elseif ($isNamed || Replaced::names() === []) {
            QueueConnection::replace($this->plan, $names);
        }

        return $names;
    }

    private function planCache(): void
    {
        $isNew = !$this->before->exists() && !$this->has('queue-only', 'remote', 'from');
        if ($this->has('cache')) {
            CacheStore::choose($this->plan, $this->input->getOption('cache'));
        } elseif ($isNew && QueueConnection::wasSync()) {
            CacheStore::offer($this->plan);
        }
    }

    private function planPages(): void
    {
        if (!$this->has('pages', 'octane') && !$this->includes(PagesSetup::areServed((string) $this->before->toml))) {
            if ($this->replacing() !== Replacing::Nothing) {
                $this->plan->addToWeb('enabled = false             # whether pogod serves pages');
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
            $named = OutboxSettings::namesIn($this->input->getOption('outbox'));
            OutboxSetup::add($this->plan, $named ?: $present ?: [$default]);
        } elseif ($present !== [] || $this->before->names(OutboxSetup::SCRIPT)) {
            OutboxSetup::add($this->plan, []);
        } elseif (!$this->has('from') && OutboxSetup::isPossible() && ($this->agrees)($question)) {
            OutboxSetup::add($this->plan, [$default]);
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
