<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Ledger;
use App\Probe;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Server;

/** The worker scripts look like artisan. */
final class CommandLineTest extends TestCase
{
    public function testJobAndTaskSeeNoRequest(): void
    {
        $this->project = Project::installed();
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 1');
        $this->project->replace('pogod.toml', 'TRIES = "1"', 'TRIES = "1", SERVER_NAME = "mine"');
        $this->project->replace('config/app.php', 'return [', "return ['url' => env('APP_URL'),");
        $this->project->write('.env', $this->project->read('.env') . "\nAPP_URL=https://shop.example/eu\n");
        $this->project->write('tasks.php', '<?php $schedule->call(fn () => (new App\Probe("look"))->handle());');
        $this->server = (new Server($this->project))->start()->connect();
        $this->project->boot();

        dispatch(new Probe('look'));
        $this->awaitEmptyQueues();
        $this->runSchedule();

        $this->assertSame([
            'artisan queue:work in artisan: SERVER_NAME=mine https://shop.example/eu/cart',
            'artisan schedule:run in artisan:  https://shop.example/eu/cart',
        ], Ledger::of('saw'));
    }
}
