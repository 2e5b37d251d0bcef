<?php

namespace App;

use Closure;
use Illuminate\Bus\Queueable;
use Illuminate\Contracts\Queue\ShouldQueue;
use Illuminate\Support\Facades\DB;
use PDO;
use Pogod\Laravel\HasSteps;
use Pogod\Tests\Transactions\Cell;
use RuntimeException;

/** A job of the table of transactions. */
final class Crossing implements ShouldQueue
{
    use HasSteps;
    use Queueable;

    public function __construct(public string $name)
    {
    }

    public function handle(): void
    {
        require_once base_path('Cell.php');

        $cell = new class ($this, DB::connection()) extends Cell {
            protected function pdo(): PDO
            {
                $this->db->select('select 1'); // connects again if it must

                return $this->db->getPdo();
            }

            protected function transaction(Closure $work): void
            {
                $this->db->transaction($work);
            }

            protected function dispatch(string $name): void
            {
                dispatch(new Crossing($name))->afterCommit();
            }
        };

        try {
            $cell->run($this->name);
        } catch (\PDOException $e) { // Laravel's worker would end at a lost connection
            throw new RuntimeException('the database has failed', previous: $e);
        }
    }
}
