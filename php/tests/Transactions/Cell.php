<?php

declare(strict_types=1);

namespace Pogod\Tests\Transactions;

use Closure;
use Exception;
use PDO;

/** What a job of Table does in its worker. A framework's application supplies the rest. */
abstract class Cell
{
    /**
     * @param object $steps has step(), sleep() and waitFor()
     * @param object $db    has beginTransaction(), commit() and rollBack()
     */
    public function __construct(private readonly object $steps, protected readonly object $db)
    {
    }

    public function run(string $name): void
    {
        [$action, $transaction] = explode(': ', $name, 2);
        $within = fn (Closure $work) => $this->within($transaction, $work);
        $write = function () use ($name): void {
            $this->pdo()->prepare('insert into orders (name) values (?)')->execute([$name]);
            $this->dispatch("child: $name");
        };
        $step = function (Closure $work) use ($name): void {
            $this->steps->step('write', $work);
            self::note('kept', $name);
        };

        try {
            match ($action) {
                'dispatch' => $within($write),
                'step' => $within(fn () => $step($write)),
                'inside a step' => $step(fn () => $within($write)),
                'sleep' => $within(fn () => [$this->steps->sleep('nap', 0), $write()]),
                'wait' => $within(fn () => [$this->steps->waitFor('go', 0), $write()]),
                'next' => $step(fn () => $this->within('open', $write)),
                'child' => self::note('child', $transaction),
            };
        } catch (Exception $e) {
            self::note(str_contains($e->getMessage(), 'is within a transaction') ? 'refused' : 'threw', $name);

            throw $e;
        } finally {
            self::note('process', (string) getmypid());
        }
    }

    abstract protected function pdo(): PDO;

    abstract protected function transaction(Closure $work): void;

    abstract protected function dispatch(string $name): void;

    private function within(string $transaction, Closure $work): void
    {
        match ($transaction) {
            'none' => $work(),
            'open' => $this->byHand($work),
            'nested' => $this->transaction(fn () => $this->transaction($work)),
            'commit fails' => $this->transaction(fn () => [$work(), $this->spoilCommit()]),
            'left open' => [$this->db->beginTransaction(), $work()],
        };
    }

    private function byHand(Closure $work): void
    {
        $this->db->beginTransaction();
        try {
            $work();
            $this->db->commit();
        } catch (Exception $e) {
            $this->db->rollBack();

            throw $e;
        }
    }

    /** MariaDB has no deferred constraint, so there the connection is lost. */
    private function spoilCommit(): void
    {
        if ($this->pdo()->getAttribute(PDO::ATTR_DRIVER_NAME) !== 'mysql') {
            $this->pdo()->exec('insert into parts (id, parent) values (1, 2)');

            return;
        }

        try {
            $this->pdo()->exec('kill connection_id()');
        } catch (Exception) {
            // The server answers that it has killed it.
        }
    }

    private static function note(string $what, string $name): void
    {
        file_put_contents($_SERVER['NOTES'] . "/$what.notes", "$name\n", FILE_APPEND);
    }
}
