<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Pogod\Laravel\Tests\Support\DashboardTestCase;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Tests\Server;

/** pogod counts the pages of an application by route, without any setup. */
final class PagesTest extends DashboardTestCase
{
    private const ROUTES = <<<'PHP'
        <?php
        use Illuminate\Support\Facades\Route;

        Route::get('/orders/{order}/{tab?}', fn (string $order) => $order === '0' ? 1 / 0 : 'an order');
        Route::get('/closed', fn () => abort(503, 'Back at noon'));
        Route::get('/outer', fn () => Route::dispatch(Illuminate\Http\Request::create('/orders/1')));

        // Such a response does not know its exception.
        Route::get('/own', fn () => throw new class ('with a page of its own') extends Exception {
            public function render() { return new Symfony\Component\HttpFoundation\Response('', 500); }
        });
        PHP;

    private const WORKER = <<<'PHP'
        <?php
        require __DIR__ . '/vendor/autoload.php';
        $kernel = (require __DIR__ . '/bootstrap/app.php')->make(Illuminate\Contracts\Http\Kernel::class);
        while (frankenphp_handle_request(fn () => $kernel->handle(Illuminate\Http\Request::capture())->send()));
        PHP;

    public function testClassicMode(): void
    {
        $this->assertCounted('');
    }

    public function testWorkerMode(): void
    {
        $this->assertCounted("worker = 'pages.php'\n");
    }

    private function assertCounted(string $webKeys): void
    {
        $this->project = Project::installed();
        $this->project->write('routes/web.php', self::ROUTES);
        $this->project->write('pages.php', self::WORKER);
        $this->project->replace('pogod.toml', 'processes = 4', 'processes = 0');
        $this->project->replace('pogod.toml', "[web]\n", "[web]\n$webKeys");
        $this->server = (new Server($this->project))->start();

        $visitor = $this->visitor();
        $paths = ['/pogod/assets/none.js', '/orders/7?a=b', '/orders/0/x', '/closed', '/outer', '/own', '/nothing'];
        $ask = fn (string $path): int => $visitor->ask('GET', $path, ['Accept: application/json']);
        $this->assertSame([404, 200, 500, 503, 200, 500, 404], array_map($ask, $paths));

        // Laravel answers this with a route that it makes from the path.
        $this->assertSame(200, $visitor->ask('OPTIONS', '/orders/a-token'));

        $pages = $this->project->await('the pages are counted', function (): ?array {
            $pages = json_decode($this->server->run('pogod pages --json'), true);

            return $pages['total']['requests'] >= 7 ? $pages : null;
        });
        $this->assertEquals(
            [
                '/orders/{order}/{tab?}' => 2, '/closed' => 1, '/outer' => 1, '/own' => 1, '(not found)' => 1,
                '/orders/*' => 1,
            ],
            array_column($pages['routes'], 'requests', 'route'),
        );

        $messages = array_column($pages['errors'], 'message', 'route');
        $this->assertStringStartsWith('DivisionByZeroError: Division by zero', $messages['/orders/{order}/{tab?}']);
        $this->assertStringContainsString('HttpException: Back at noon', $messages['/closed']);
        $this->assertStringContainsString('with a page of its own', $messages['/own']);
    }
}
