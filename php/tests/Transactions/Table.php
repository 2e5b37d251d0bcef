<?php

declare(strict_types=1);

namespace Pogod\Tests\Transactions;

use PDO;
use PHPUnit\Framework\Assert;
use Pogod\Client;
use Pogod\Tests\DatabaseServer;
use Pogod\Tests\Directory;
use Pogod\Tests\Seed;

/**
 * Crosses what a job does with the transaction that it does it in. One process runs all cells, and after each another
 * job that commits. Cell has the jobs' code.
 */
final class Table
{
    private const ACTIONS = ['step', 'sleep', 'wait', 'dispatch', 'inside a step'];
    private const TRANSACTIONS = ['none', 'open', 'nested', 'commit fails', 'left open'];

    public readonly DatabaseServer $server;
    public readonly string $database;
    private readonly PDO $pdo;

    public function __construct(private readonly Directory $project, string $kind)
    {
        $this->server = DatabaseServer::of($kind);
        $this->database = $this->server->create();
        $this->pdo = $this->server->connect($this->database);
        $this->pdo->exec('create table orders (name text)');
        if ($kind !== 'mysql') {
            $parent = 'parent int references parts deferrable initially deferred';
            $this->pdo->exec("create table parts (id int primary key, $parent)");
        }

        $project->write('Cell.php', file_get_contents(__DIR__ . '/Cell.php'));
        $project->write('.env', $project->read('.env') . "\nNOTES=$project->dir\n");
    }

    /**
     * With an empty POGOD_CELLS, each pair of outbox and worker gets only one of the databases, as POGOD_SEED chooses.
     *
     * @return iterable<array{string, bool, bool}> the database, whether it has an outbox, and a stock worker
     */
    public static function settings(): iterable
    {
        $turn = Seed::ofRun();
        foreach (['outbox' => true, 'no outbox' => false] as $outbox => $hasOutbox) {
            foreach (["pogod's worker" => false, 'stock worker' => true] as $worker => $isStock) {
                $turn++;
                $kinds = DatabaseServer::KINDS;
                foreach (getenv('POGOD_CELLS') === '' ? [$kinds[$turn % count($kinds)]] : $kinds as $kind) {
                    yield "$kind, $outbox, $worker" => [$kind, $hasOutbox, $isStock];
                }
            }
        }
    }

    /** @return list<string> the names of all jobs, in the order in which they are to be dispatched */
    public static function jobs(): array
    {
        return array_merge(...array_map(fn (string $cell) => [$cell, "next: $cell"], self::cells()));
    }

    /** @param bool $followsCommits a job that is dispatched in a transaction exists only after its commit */
    public function judge(bool $followsCommits, string $log): void
    {
        $this->project->await('all jobs have ended', function (): bool {
            $queue = json_decode((new Client())->status('default'))->queues[0];

            return $queue->pending + $queue->delayed + $queue->reserved === 0;
        });

        $writers = ['dispatch', 'inside a step'];
        $committed = [
            ...self::cells(transactions: ['none']),
            ...self::cells($writers, ['open', 'nested']),
            ...preg_grep('/^next/', self::jobs()),
        ];
        $refused = self::cells(['step', 'sleep', 'wait'], array_slice(self::TRANSACTIONS, 1));
        $threw = [...self::cells($writers, ['commit fails']), 'inside a step: left open'];
        $orphans = $followsCommits ? [] : self::cells(['dispatch'], ['commit fails', 'left open']);

        $this->expect($refused, 'refused');
        $this->expect($threw, 'threw');
        $this->expect(preg_grep('/^(step|inside|next)/', $committed), 'kept');
        $this->expect([...$committed, ...$orphans], 'child');
        $rows = $this->pdo->query('select name from orders')->fetchAll(PDO::FETCH_COLUMN);
        Assert::assertEqualsCanonicalizing($committed, $rows);
        Assert::assertCount(1, array_unique($this->notes('process')));
        Assert::assertStringContainsString('Crossing left a transaction open', $this->project->read($log));
    }

    private static function cells(array $actions = self::ACTIONS, array $transactions = self::TRANSACTIONS): array
    {
        return array_merge(...array_map(fn ($action) => preg_filter('/^/', "$action: ", $transactions), $actions));
    }

    private function expect(array $names, string $what): void
    {
        Assert::assertEqualsCanonicalizing(array_values($names), $this->notes($what), $what);
    }

    private function notes(string $what): array
    {
        return array_filter(explode("\n", $this->project->read("$what.notes")));
    }
}
