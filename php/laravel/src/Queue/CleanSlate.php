<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Closure;
use Illuminate\Foundation\Application;
use Illuminate\Support\Once;
use Illuminate\Support\Str;
use LogicException;

/**
 * Takes back what a job has changed in the application, so that the next one finds it as it was booted.
 *
 * @internal
 */
final class CleanSlate
{
    private readonly array $config;

    /** @param Closure|null $resetScope what queue:work resets: scoped instances, facades, the context of the log */
    public function __construct(private readonly Application $app, private readonly ?Closure $resetScope)
    {
        $this->config = $app['config']->all();
    }

    public function restoreAfter(PogodJob $job): void
    {
        $this->rollBackTransactions($job);
        $this->restoreConfig();

        if ($this->app->resolved('auth')) {
            $this->app['auth']->forgetGuards();
        }
        if (class_exists(Once::class)) {
            Once::flush();
        }
        Str::flushCache();

        $this->resetScope?->__invoke();
    }

    /** An open transaction would swallow the writes of all later jobs, and their pushes after commit. */
    public function rollBackTransactions(PogodJob $job): void
    {
        foreach ($this->app['db']->getConnections() as $name => $connection) {
            if ($connection->transactionLevel() > 0) {
                $connection->rollBack(0);
                report(new LogicException("{$job->resolveName()} left a transaction open on [$name]: rolled back."));
            }
            $connection->flushQueryLog();
            $connection->forgetRecordModificationState();
        }
    }

    private function restoreConfig(): void
    {
        $now = $this->app['config']->all();
        if ($now === $this->config) {
            return;
        }

        $this->app['config']->set($this->config + array_fill_keys(array_keys($now), null));
        if ($now['app']['locale'] !== $this->app->getLocale()) {
            $this->app->setLocale($this->app->getLocale()); // tells the translator and Carbon
        }
    }
}
