<?php

declare(strict_types=1);

namespace Pogod\Tests\Outbox;

use Closure;
use DomainException;
use Random\Engine\Mt19937;
use Random\Randomizer;
use Throwable;

/** What a booted application does in a run of Crashes: it writes orders in child processes, and kills them. */
final class Orders
{
    private Randomizer $random;

    /**
     * @param Closure(Closure): void $transaction runs a closure in a transaction, or in a savepoint within one
     * @param Closure(string): void  $order       writes the order with that name, and dispatches its job
     */
    public function __construct(private readonly Closure $transaction, private readonly Closure $order)
    {
    }

    /** Call it before the application has connected to its database. It notes each kill in the file kills. */
    public function writeUntilStopped(int $seed): void
    {
        while (!file_exists('stop')) {
            $this->random = new Randomizer(new Mt19937($seed++)); // each child makes other choices
            [$told, $tell] = stream_socket_pair(STREAM_PF_UNIX, STREAM_SOCK_STREAM, 0);
            $child = pcntl_fork();
            if ($child === 0) {
                $this->writeUntilKilled($tell);
            }

            // Its first transaction may take long on a busy machine.
            fclose($tell);
            $classes = explode(' ', trim((string) fgets($told)));
            usleep($this->random->getInt(0, 40_000));
            posix_kill($child, SIGKILL);
            pcntl_waitpid($child, $status);
            file_put_contents('kills', '.', FILE_APPEND);

            array_map(class_exists(...), array_filter($classes)); // so that the next child need not load them
        }
    }

    /** @param resource $tell gets a line with the classes that the first transaction has loaded */
    private function writeUntilKilled(mixed $tell): never
    {
        $parent = posix_getppid();
        $known = get_declared_classes();
        try {
            $this->attempt($this->write(...));
            fwrite($tell, implode(' ', preg_grep('/^[\w\\\\]+$/', array_diff(get_declared_classes(), $known))) . "\n");

            while (posix_getppid() === $parent) {
                $this->attempt($this->write(...));
            }
        } catch (Throwable $e) { // the database is away, or the node without an outbox
            $line = $e::class . ': ' . strtok($e->getMessage(), "\n") . "\n";
            file_put_contents('errors', $line, FILE_APPEND);
            fwrite(STDERR, $line);
        }

        exit(1);
    }

    private function write(): void
    {
        $this->orderOne();
        if ($this->random->getInt(1, 5) === 1) {
            $this->attempt($this->orderOne(...));
        }
        if ($this->random->getInt(1, 5) === 1) {
            $this->orderOne();
        }
    }

    /** One in five is rolled back. */
    private function attempt(Closure $work): void
    {
        try {
            ($this->transaction)(function () use ($work): void {
                $work();
                if ($this->random->getInt(1, 5) === 1) {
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
