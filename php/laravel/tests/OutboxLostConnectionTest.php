<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Support\Facades\DB;
use Pogod\Laravel\Outbox\Outboxes;
use Pogod\Laravel\Tests\Support\OutboxTestCase;

final class OutboxLostConnectionTest extends OutboxTestCase
{
    /** PDO ignores such an error while it frees a statement. */
    public function testSweeperGoesOnAfterALossThatLaravelHasNotSeen(): void
    {
        $this->cover('pgsql');
        [$sweeper] = app(Outboxes::class)->sweepers();
        rescue(fn () => DB::getPdo()->exec('select pg_terminate_backend(pg_backend_pid())'), report: false);

        $sweeper->sweep();

        $this->assertNotNull($sweeper->sweptAgo(), $this->log());
    }
}
