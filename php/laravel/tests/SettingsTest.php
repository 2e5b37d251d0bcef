<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Check\SettingMistakes;
use Pogod\Laravel\Schedule\RemoteRun;
use Pogod\Laravel\Settings\OutboxSettings;
use Pogod\Laravel\Settings\Settings;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** A setting means what its writer has meant, or is named. */
final class SettingsTest extends TestCase
{
    public function testUnitsAndWordsAreUnderstood(): void
    {
        $this->projectWith('POGOD_AFTER_COMMIT=off POGOD_OUTBOX=no POGOD_SCHEDULER=false'
            . ' QUEUE_BACKOFF=10s,1m QUEUE_MEMORY=1G QUEUE_SLEEP=500ms QUEUE_FORCE=no')->boot();
        config(['queue.connections.pogod.block_for' => '5s']);

        $this->assertSame([false, 5.0, '10,60', 1024, 0.5, false], $this->inEffect());
        $this->assertSame([false, 'off'], [OutboxSettings::areConfigured(), RemoteRun::name()]);
        $this->assertSame([], SettingMistakes::all());

        config(['database.connections.no' => []]);
        $this->assertSame(['no'], OutboxSettings::namesIn('no'));
    }

    public function testBlankValuesMeanTheDefaults(): void
    {
        $this->projectWith('POGOD_AFTER_COMMIT= QUEUE_TRIES='
            . ' QUEUE_BACKOFF= QUEUE_MEMORY= QUEUE_SLEEP= QUEUE_FORCE=')->boot();
        config(['queue.connections.pogod.block_for' => ' ']);

        $this->assertSame([false, null, 0, 128, 3.0, false], $this->inEffect());
        $this->assertSame([1, []], [Settings::workerOptions()->maxTries, SettingMistakes::all()]);
    }

    public function testAPageRunsOnWithTheDefaults(): void
    {
        $this->projectWith('POGOD_AFTER_COMMIT=flase'
            . ' QUEUE_BACKOFF=10;60 QUEUE_MEMORY=256megs QUEUE_SLEEP=-1 QUEUE_FORCE=never')->boot();
        config(['queue.connections.pogod.block_for' => 'long']);

        $this->assertSame([false, null, 0, 128, 3.0, false], $this->inEffect());
        $this->assertCount(6, SettingMistakes::all());
    }

    public function testAMistakeStopsWorkersAlsoFromACachedConfiguration(): void
    {
        $this->project = $this->projectWith('POGOD_AFTER_COMMIT=s3cret');
        $this->project->run('pogod php artisan config:cache');
        $this->project->replace('pogod.toml', 'TRIES = "1"', 'TRIES = "three"');
        $this->server = (new Server($this->project))->startWithoutWaiting();
        $log = fn (): string => (string) @file_get_contents("{$this->project->dir}/storage/logs/laravel.log");
        $this->project->await('the worker names both', fn () => preg_match('/_AFTER_COMMIT.*QUEUE_TRIES/s', $log()));

        $work = $this->artisan('queue:work --once 2>&1 || echo stopped');
        $check = $this->artisan('pogod:check --skip=scheduler,probe || echo failed');

        $this->assertStringMatchesFormat('%Adoes not start: POGOD_AFTER_COMMIT%Astopped%w', $work);
        $this->assertStringMatchesFormat('%AWRONG settings%wPOGOD_AFTER_COMMIT%Afailed%w', $check);
        $this->assertStringNotContainsString('s3cret', $log() . $work . $check);
    }

    private function projectWith(string $variables): Project
    {
        $this->project = Project::installed()->onlyForJobs();
        $this->project->write('.env', $this->project->read('.env') . strtr(" $variables ", ' ', "\n"));

        return $this->project;
    }

    private function inEffect(): array
    {
        $ofQueue = (fn (): array => [$this->dispatchAfterCommit, $this->blockFor])->call(Queue::connection('pogod'));
        $work = Settings::workerOptions();

        return [...$ofQueue, $work->backoff, $work->memory, $work->sleep, $work->force];
    }
}
