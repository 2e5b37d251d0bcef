<?php

declare(strict_types=1);

namespace Pogod\Tests\Outbox;

use PDOException;
use Pogod\Client;
use Pogod\Outbox\NodeAway;
use Pogod\Outbox\OutboxCalls;
use Pogod\Outbox\Receipts;
use Pogod\Outbox\Table;
use Pogod\Tests\DatabaseServer;

/** The database of a run of Crashes. Its connection and the queue of its jobs have the name of its kind. */
final class Shop
{
    public readonly DatabaseServer $server;
    public readonly string $database;

    /** As the package names it. */
    public string $outbox;

    /** How often forgetReceipts() has found some. */
    public int $forgettings = 0;

    private ?PdoDatabase $connection = null;

    public function __construct(public readonly string $kind)
    {
        $this->server = DatabaseServer::of($kind);
        $this->database = $this->server->create();
        $this->outbox = "$kind/$this->database";
        $this->connection()->pdo->exec('create table orders (name varchar(32) primary key)');
    }

    public function restart(): void
    {
        $this->server->kill();
        $this->connection = null;
        $this->server->start();
    }

    public function count(string $table): int
    {
        return (int) $this->connection()->select("select count(*) as n from $table", [])[0]['n'];
    }

    /** Lets receipts go as early as it can, where a sweeper waits for minutes. */
    public function forgetReceipts(): void
    {
        $node = new OutboxCalls((new Client())->outbox(...), $this->connection());
        try {
            $found = $node->receipts(0)['keys'] !== [];
            (new Receipts(new Table($this->connection()), $node, 0))->step();
            $this->forgettings += (int) $found;
        } catch (NodeAway | PDOException) {
        }
    }

    /** @return array{orders: int, lost: int, twice: int, stray: int} stray jobs have no order */
    public function compare(): array
    {
        $orders = array_column($this->connection()->select('select name from orders', []), 'name', 'name');
        $jobs = array_count_values($this->jobs());

        return [
            'orders' => count($orders),
            'lost' => count(array_diff_key($orders, $jobs)),
            'twice' => count(array_diff($jobs, [1])),
            'stray' => count(array_diff_key($jobs, $orders)),
        ];
    }

    /** @return list<string> the order of each job. No worker takes them, so none is delivered twice. */
    private function jobs(): array
    {
        $orders = [];
        for ($cursor = null; $cursor !== ''; $cursor = $page['cursor']) {
            $page = json_decode(pogo_queue_list($this->kind, 'ready', 1000, $cursor ?? ''), true);
            foreach ($page['jobs'] as $job) {
                $orders[] = preg_match('/order-\w{16}/', $job['payload'], $name) ? $name[0] : $job['id'];
            }
        }

        return $orders;
    }

    private function connection(): PdoDatabase
    {
        return $this->connection ??= new PdoDatabase($this->server->dsn($this->database), $this->outbox);
    }
}
