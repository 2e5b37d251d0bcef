<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Step;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Laravel\Tests\Support\Workers;
use Pogod\Tests\Server;

/** POGOD_URL in a PHP that has pogo.so. */
final class UrlBesideExtensionTest extends TestCase
{
    protected function setUp(): void
    {
        $this->project = Project::remote();
        $this->server = (new Server($this->project))->start()->connect();
        Workers::setUrl($this->project, Workers::urlOf($this->server));
        $this->project->boot();
    }

    public function testCachedUrlWinsAndTheWorkerTellsItsRelease(): void
    {
        dispatch(new Step('job'));
        $this->project->write('.env', $this->project->read('.env') . "POGOD_RELEASE=v42\n");
        $this->project->run('pogod php artisan config:cache');
        $this->project->start('pogod php artisan queue:work', ['POGOD_SOCKET' => 'nobody.sock']);

        $this->project->await('the job has run', fn () => Ledger::of('job'));
        $this->assertStringContainsString(' v42 ', $this->server->run('pogod queue workers'));
    }

    public function testWorkerOfAnotherClustersNodeDoesNotStart(): void
    {
        $this->project->write('near.php', file_get_contents(__DIR__ . '/../stubs/queue-worker.php'));
        $this->project->write('near.toml', "[web]\nenabled = false\n[[worker]]\nscript = 'near.php'\nprocesses = 1\n");
        (new Server($this->project, '.near'))->startWithoutWaiting('pogod serve --config near.toml');

        $log = fn (): string => $this->project->read('storage/logs/processes.log');
        $this->project->await('it says why', fn () => str_contains($log(), 'POGOD_URL names another cluster'));
        $this->assertStringContainsString(Workers::urlOf($this->server), $log());
    }
}
