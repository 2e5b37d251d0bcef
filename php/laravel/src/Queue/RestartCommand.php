<?php

declare(strict_types=1);

namespace Pogod\Laravel\Queue;

use Illuminate\Queue\Console\RestartCommand as LaravelCommand;
use Pogod\Laravel\PogodException;
use Pogod\Laravel\WithoutExtension;
use Throwable;

/**
 * queue:restart, which stores the restart signal in pogod too. Workers read the cache only between jobs. With the
 * signal in pogod, each node follows a switched link at once, even if it has no free worker.
 *
 * @internal
 */
final class RestartCommand extends LaravelCommand
{
    /** A command of the application or of another package stays. */
    public static function replace(object $command): object
    {
        return $command::class === LaravelCommand::class ? new self($command->cache) : $command;
    }

    public function handle(): mixed
    {
        $status = parent::handle();

        if (!$this->laravel->runningUnitTests()) {
            $this->storeSignal();
        }

        return $status;
    }

    /** The signal is in the cache already, so a node that is out of reach fails no deployment. */
    private function storeSignal(): void
    {
        try {
            $revision = $this->cache->get('illuminate:queue:restart');
            WithoutExtension::node()->askForRestart((string) $revision)->expect('store it', PogodException::class);
        } catch (Throwable $e) {
            if (Connector::drives(config('queue.default'))) {
                $this->warn("pogod will reload PHP only when one of its workers is free: {$e->getMessage()}");
            }
        }
    }
}
