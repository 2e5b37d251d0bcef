<?php

declare(strict_types=1);

namespace Pogod\Tests\Outbox;

use Closure;
use DomainException;
use Throwable;

/** What a booted application does in a run of Crashes: it writes orders in child processes, and kills them. */
final class Orders
{
    /**
     * @param Closure(Closure): void $transaction runs a closure in a transaction, or in a savepoint within one
     * @param Closure(string): void  $order       writes the order with that name, and dispatches its job
     */
    public function __construct(private readonly Closure $transaction, private readonly Closure $order)
    {
    }

    /** Call it before the application has connected to its database. It notes each kill in the file kills. */
    public function writeUntilStopped(): void
    {
        while (!file_exists('stop')) {
            $child = pcntl_fork();
            if ($child === 0) {
                $this->writeUntilKilled();
            }

            usleep(random_int(1_000, 120_000));
            posix_kill($child, SIGKILL);
            pcntl_waitpid($child, $status);
            file_put_contents('kills', '.', FILE_APPEND);
        }
    }

    private function writeUntilKilled(): never
    {
        pcntl_alarm(10); // its parent may be killed first

        try {
            while (true) {
                $this->attempt($this->write(...));
            }
        } catch (Throwable $e) { // the database is away, or the node without an outbox
            file_put_contents('errors', $e::class . ': ' . strtok($e->getMessage(), "\n") . "\n", FILE_APPEND);
        }

        sleep(10);
        exit(1);
    }

    private function write(): void
    {
        $this->orderOne();
        if (random_int(1, 5) === 1) {
            $this->attempt($this->orderOne(...));
        }
        if (random_int(1, 5) === 1) {
            $this->orderOne();
        }
    }

    /** One in five is rolled back. */
    private function attempt(Closure $work): void
    {
        try {
            ($this->transaction)(function () use ($work): void {
                $work();
                if (random_int(1, 5) === 1) {
                    throw new DomainException('rolled back');
                }
            });
        } catch (DomainException) {
        }
    }

    private function orderOne(): void
    {
        ($this->order)('order-' . bin2hex(random_bytes(8)));
    }
}
