<?php

declare(strict_types=1);

namespace Pogod\Tests\Outbox;

use PHPUnit\Framework\Assert;
use Pogod\Outbox\Database;
use Pogod\Tests\DatabaseServer;
use Pogod\Tests\Directory;
use Pogod\Tests\Seed;
use Pogod\Tests\Server;

/**
 * An application writes Orders to SQLite, MariaDB and PostgreSQL at once, while its PHP, its node and the databases are
 * killed. POGOD_ORDERS sets how many orders each database is to commit, and has the results printed.
 */
final class Crashes
{
    private const ORDERS_BETWEEN_KILLS = 1000;

    /** @var array<string, Shop> */
    public readonly array $shops;

    public function __construct(private readonly Directory $project)
    {
        $kinds = DatabaseServer::KINDS;
        $this->shops = array_combine($kinds, array_map(fn (string $kind) => new Shop($kind), $kinds));
    }

    /** @param string $writer the command that writes Orders to the database whose kind is its last argument */
    public function assertExactlyOneJob(Server $node, string $writer): void
    {
        $this->run($node, $writer);
        foreach ($this->shops as $shop) {
            $this->project->await("$shop->kind is swept", fn () => $shop->count(Database::TABLE) === 0);
        }

        foreach ($this->compare('with the outbox') as $kind => $found) {
            Assert::assertSame(['lost' => 0, 'twice' => 0, 'stray' => 0], array_slice($found, 1), $kind);
            Assert::assertGreaterThan(0, $this->shops[$kind]->forgettings, "No receipt of $kind has gone.");
        }
        Assert::assertDoesNotMatchRegularExpression('/pogod could not/i', $this->project->read('errors'));
    }

    /** The same run for an application that pushes after its commits. */
    public function assertLostJobs(Server $node, string $writer): void
    {
        $this->run($node, $writer);

        foreach ($this->compare('without it') as $kind => $found) {
            Assert::assertGreaterThan(0, $found['lost'], $kind);
        }
    }

    private function run(Server $node, string $writer): void
    {
        $random = Seed::randomizer();
        $writers = [];
        foreach (['sqlite', 'mysql', 'pgsql', 'mysql', 'pgsql'] as $kind) {
            $writers[] = $this->project->start("$writer $kind {$random->nextInt()}");
        }

        $orders = (int) getenv('POGOD_ORDERS') ?: 150;
        $rounds = (int) ceil($orders / self::ORDERS_BETWEEN_KILLS);
        $third = (int) ceil($orders / $rounds / 3);
        for ($round = 0; $round < $rounds; $round++) {
            $this->awaitOrders($third);
            $node->kill();
            $this->awaitOrders(10);
            $node->start()->connect();

            $this->awaitOrders($third);
            array_map(fn (Shop $shop) => $shop->restart(), $this->shops);
            $this->awaitOrders($third);
        }

        $this->project->write('stop', '');
        foreach ($writers as $process) {
            $this->project->await('a writer has ended', fn () => !$process->isRunning());
        }

        // What a killed process has sent may still be committed.
        array_map(fn (Shop $shop) => $shop->restart(), $this->shops);
        pogo_kv_set('all that was sent before', 'is applied');
    }

    private function awaitOrders(int $more): void
    {
        $before = array_map(fn (Shop $shop) => $shop->count('orders'), $this->shops);
        foreach ($this->shops as $kind => $shop) {
            $this->project->await("$kind has $more more orders", function () use ($shop, $before, $more): bool {
                array_map(fn (Shop $one) => $one->forgetReceipts(), $this->shops);

                return $shop->count('orders') >= $before[$shop->kind] + $more;
            });
        }
    }

    /** @return array<string, array<string, int>> */
    private function compare(string $title): array
    {
        $found = array_map(fn (Shop $shop) => $shop->compare(), $this->shops);
        if (getenv('POGOD_ORDERS')) {
            fprintf(STDERR, "\n%s, %d kills: %s\n", $title, strlen($this->project->read('kills')), json_encode($found));
        }

        return $found;
    }
}
