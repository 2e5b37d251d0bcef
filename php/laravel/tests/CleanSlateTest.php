<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use App\Visit;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Tests\Support\TestCase;

/** What a job finds of the job before it. */
final class CleanSlateTest extends TestCase
{
    private const AS_BOOTED = '["Shop","en",0,{}]';

    public function testConfigurationStaysAndTransactionScopeAndUserGo(): void
    {
        $this->serve(workers: 1);
        Queue::bulk([new Step('first', 'litter'), new Step('second', 'litter'), new Visit(), new Visit()]);
        $this->awaitEmptyQueues();

        $this->assertSame([self::AS_BOOTED, '["Litter","pt",0,{}]'], Ledger::of('found'));
        $this->assertSame(['[null,null]', '[null,null]'], Ledger::of('users'));
        $this->assertCount(1, array_unique(Ledger::of('booted')));
        $this->assertStringContainsString('left a transaction open', $this->project->read('storage/logs/laravel.log'));
    }

    public function testWorkerMayAskToRestoreTheConfiguration(): void
    {
        $this->serve(workers: 1, tomlChanges: ['TRIES = "1"' => 'TRIES = "1", QUEUE_RESTORE_CONFIG = "true"']);

        $this->assertConfigurationIsRestored();
    }

    public function testSettingInDotEnvOutlastsConfigCache(): void
    {
        $this->serve(workers: 1);
        $this->project->write('.env', $this->project->read('.env') . "\nQUEUE_RESTORE_CONFIG=true\n");
        $this->artisan('config:cache');
        $this->server->process->stop(60);
        $this->server->start()->connect();

        $this->assertConfigurationIsRestored();
    }

    private function assertConfigurationIsRestored(): void
    {
        Queue::bulk([new Step('first', 'litter'), new Step('second', 'litter')]);
        $this->awaitEmptyQueues();

        $this->assertSame([self::AS_BOOTED, self::AS_BOOTED], Ledger::of('found'));
        $this->assertCount(1, array_unique(Ledger::of('booted')));
    }
}
