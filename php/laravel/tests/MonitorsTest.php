<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Contracts\Http\Kernel;
use Illuminate\Http\Request;
use Illuminate\Support\Facades\Route;
use Laravel\Pulse\Pulse;
use Laravel\Telescope\Telescope;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;

/** What Telescope and Pulse record of the dashboard. compare/scenarios/tracers.php has the hooks of tracers. */
final class MonitorsTest extends TestCase
{
    public function testOnlyTheDashboardsReadsAreLeftOut(): void
    {
        $this->boot(['enabled' => true]);

        $this->assertSame([false, false], $this->keeps('request', 'GET', 'http://jobs.test/api/v1/batches'));
        $this->assertSame([true, true], $this->keeps('exception', 'GET', 'http://jobs.test/api/v1/batches'));
        $this->assertSame([true, true], $this->keeps('request', 'POST', 'http://jobs.test/api/v1/batches/7/cancel'));
        $this->assertSame([true, true], $this->keeps('request', 'GET', 'http://shop.test/api/v1/batches'));
        $this->assertSame([true, true], $this->keeps('request', 'GET', 'http://shop.test/no-such-page'));
    }

    public function testTelescopesOnlyPathsGoFirst(): void
    {
        $this->boot(['enabled' => true, 'only_paths' => ['api/*']]);

        $this->assertNull(Telescope::$filter);
    }

    /**
     * The dashboard gets a domain to itself, and the application has one of its paths on another.
     *
     * @param array<string, mixed> $telescope its configuration
     */
    private function boot(array $telescope): void
    {
        require_once __DIR__ . '/monitors/Pulse.php';
        require_once __DIR__ . '/monitors/Telescope.php';
        Telescope::$filter = null;

        $this->project = Project::withPackage();
        $this->project->run('mkdir storage/sessions && cp -r ' . escapeshellarg(__DIR__ . '/site/.') . ' .');
        $services = ['pogod' => ['dashboard' => ['domain' => 'jobs.test', 'path' => '']]];
        foreach (compact('services', 'telescope') as $name => $config) {
            $this->project->write("config/$name.php", '<?php return ' . var_export($config, true) . ';');
        }
        $this->project->boot();

        Route::get('/api/v1/batches', fn (): string => 'of the shop');
    }

    /** @return array{bool, bool} whether Telescope and Pulse keep an entry of that type after the request */
    private function keeps(string $type, string $method, string $url): array
    {
        app(Kernel::class)->handle(Request::create($url, $method));
        $entry = (object) ['type' => $type];

        return [(Telescope::$filter)(collect([$entry])), (app(Pulse::class)->filter)($entry)];
    }
}
