<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use App\UniqueStep;
use Illuminate\Support\Facades\Artisan;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Pogod\Client;
use Pogod\Laravel\Tests\Support\OutboxTestCase;
use Pogod\Outbox\Outbox;
use Pogod\Pushes\Push;
use Pogod\Tests\DatabaseServer;
use Pogod\Tests\Outbox\PdoDatabase;

/** Writing and deleting a row harms nothing beside it. */
final class OutboxRowsTest extends OutboxTestCase
{
    public function testADispatchKeepsTheLastInsertIdOfSqlite(): void
    {
        $this->cover();
        DB::statement('create table orders (id integer primary key, name)');
        DB::listen(fn ($query) => str_contains($query->sql, '"orders"') && Queue::bulk([new Step('a'), new Step('b')]));
        $order = fn () => DB::table('orders')->insertGetId(['name' => 'Ada']);

        $this->assertSame([[1, 2], 3], [DB::transaction(fn () => [$order(), $order()]), $order()]);
        $this->assertSame([6, 0], [count($this->pushed()), $this->rows()]);
    }

    public function testARowOverMaxAllowedPacketIsRefusedAndItsTransactionGoesOn(): void
    {
        $server = DatabaseServer::of('mysql');
        $admin = $server->connect();
        $limit = $admin->query('select @@max_allowed_packet')->fetchColumn();
        $admin->exec('set global max_allowed_packet = 1048576');
        $db = new PdoDatabase($server->dsn($server->create()), uniqid());
        $admin->exec("set global max_allowed_packet = $limit");
        $db->createTable();
        $outbox = new Outbox($db, new Client(), fn ($e) => throw $e);
        $quotes = fn (int $count) => new Push($this->queue, str_repeat('"', $count));

        $db->pdo->beginTransaction();
        $codes = [$outbox->write([$quotes(200_000), $quotes(250_000)])->code, $outbox->push($quotes(300_000))->code];
        $db->pdo->commit();

        $this->assertSame([[1, 3], 2], [$codes, $outbox->table->summary()->waiting]);
    }

    public function testADeletedRowFreesItsLockAndFailsItsBatch(): void
    {
        $this->cover();
        Queue::pushOn('single', new Step('fills it'));
        $batch = DB::transaction(function () {
            dispatch(new UniqueStep('unique'))->onQueue('single');

            return Bus::batch([new Step('batched')])->onQueue('single')->dispatch();
        });

        Artisan::call('pogod:outbox', ['--delete' => DB::table('pogod_outbox')->pluck('id')->all()]);
        dispatch(new UniqueStep('unique'));

        $this->assertSame([['unique'], 1, 0], [$this->pushed(), $batch->fresh()->failedJobs, $this->rows()]);
    }
}
