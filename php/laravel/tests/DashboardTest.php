<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use App\Step;
use Illuminate\Auth\Middleware\Authenticate;
use Illuminate\Foundation\Http\Middleware\VerifyCsrfToken;
use Illuminate\Support\Facades\Bus;
use Illuminate\Support\Facades\DB;
use Illuminate\Support\Facades\Queue;
use Pogod\Laravel\Node;
use Pogod\Laravel\Tests\Support\DashboardTestCase;
use Pogod\Laravel\Tests\Support\Visitor;
use Pogod\Tests\Support\PlainPhp;

/** The dashboard as a page of the application. */
final class DashboardTest extends DashboardTestCase
{
    private const ADA = 'ädä <b>@example.com';
    private const GATES = ['site.gates' => ['operatePogod' => [self::ADA], 'viewPogod' => ['bob']]];

    public function testGatesDecideTheRole(): void
    {
        $this->serveSite();
        Queue::push(new Step('secret'));
        [$guest, $ada, $bob, $eve] = array_map($this->visitor(...), [null, self::ADA, 'bob', 'eve']);
        $role = fn (Visitor $visitor) => $visitor->get('session')['role'] ?? json_decode($visitor->body)->status;

        $this->assertSame('operate', $role($guest));
        $this->assertSame(200, $guest->ask('GET', '/pogod', ['Host: shop.test']));
        $this->assertSame(403, $guest->ask('GET', '/pogod', ['Host: another.example']));

        $this->configure(['app.env' => 'production']);
        $this->assertSame(403, $role($ada));
        $this->assertStringContainsString('viewPogod', $ada->read('/pogod'));

        $this->configure(self::GATES); // in local again
        $this->assertSame([403, 'operate', 'read', 403], array_map($role, [$guest, $ada, $bob, $eve]));
        $this->assertStringNotContainsString('secret', $eve->read('/pogod/api/v1/queues/default/jobs?state=ready'));
        $this->assertStringContainsString('secret', $bob->read('/pogod/api/v1/queues/default/jobs?state=ready'));

        $bob->ask('GET', '/pogod/api/v1/session', ['Pogod-Role: operate', 'Pogod-User: x', 'Authorization: Bearer x']);
        $session = json_decode($bob->body);
        $this->assertSame(['bob', 'read', 'Shop'], [$session->name, $session->role, $session->application->name]);
        $this->assertSame(403, $bob->change('POST', 'queues/default/pause'));
        $this->assertFalse($this->isPaused());

        $this->configure(['app.env' => 'production'] + self::GATES);
        $this->assertSame(200, $ada->change('POST', 'queues/default/pause'));
        $this->assertTrue($this->isPaused());
        $this->awaitLog('processes', '/ädä <b>@example.com.*queues\/default\/pause/');

        $this->configure(['site.middleware' => [Authenticate::class]]);
        $this->assertSame(403, $role($guest));
    }

    public function testForgedAndForeignRequestsChangeNothing(): void
    {
        $this->serveSite();
        Queue::push(new Step('job'));
        $ada = $this->visitor();
        $token = 'X-CSRF-TOKEN: ' . $ada->get('session')['csrf_token'];
        $pause = fn (string ...$headers) => $ada->ask('POST', '/pogod/api/v1/queues/default/pause', $headers);

        $this->assertSame([419, 419], [$pause(), $pause('X-CSRF-TOKEN: wrong')]);
        $this->assertSame('application/problem+json', $ada->header('Content-Type'));
        $this->assertSame(403, $pause($token, 'Origin: http://another.example'));
        $this->assertSame(403, $pause($token, "Origin: {$ada->site}1", 'Sec-Fetch-Site: same-site'));
        $this->assertSame(403, $ada->ask('GET', '/pogod/api/v1/queues', ['Origin: http://another.example']));

        $job = "/pogod/api/v1/queues/default/jobs/{$this->jobs('ready')[0]['id']}";
        $this->assertSame(400, $ada->ask('POST', $job, [$token, 'X-HTTP-Method-Override: DELETE']));
        $this->assertSame(400, $ada->ask('POST', "$job?_method=DELETE", [$token]));

        $foreign = [
            'POST backup', 'POST cluster/tokens', 'POST php/reload', 'POST session/links', 'POST queues/default/jobs',
            'DELETE queues/default', 'GET ../../status', 'GET queues/..%2Fcluster%2Fmembers', 'GET queues%2Fdefault',
            'GET queues/x%2F..%2F..%2F..%2F..%2Fstatus', 'GET ../../assets/%2E%2E/status',
        ];
        foreach ($foreign as $request) {
            [$method, $path] = explode(' ', $request);
            $this->assertContains($ada->ask($method, "/pogod/api/v1/$path", [$token]), [400, 404], $request);
        }
        $this->assertContains($ada->ask('GET', '/pogod/assets/..%2Fapi%2Fv1%2Fqueues'), [400, 404]);

        $this->configure(['site.middleware' => [VerifyCsrfToken::class]]);
        $this->assertSame([419, 419], [$pause(), json_decode($ada->body)->status]);
        $this->assertSame([false, 1], [$this->isPaused(), Queue::size()]);
        $this->assertSame(200, $pause($token, "Origin: $ada->site"));
    }

    public function testNamesAndQueriesArriveAsTheyWereSent(): void
    {
        $this->serveSite();
        $ada = $this->visitor();

        foreach (['<b>', 'é?#%2F+', 'a.b', '..'] as $queue) {
            $id = Queue::pushOn($queue, new Step('job'));
            $path = 'queues/' . str_replace('.', '%2E', rawurlencode($queue)) . "/jobs/$id";
            $this->assertSame($queue, $ada->get($path)['queue'] ?? $ada->body);
        }
        $this->assertStringContainsString('a/b', $ada->get('queues/a%2Fb')['detail']);

        Queue::push(new Step('job', labels: [' a+b ']));
        $count = fn (string $tag) => $ada->get("queues/default/jobs/count?state=ready&tag=$tag")['count'];
        $this->assertSame([1, 0], [$count('%20a%2Bb%20'), $count('a%2Bb')]);
    }

    public function testGroupsAndLimitsArePassedOn(): void
    {
        $this->serveSite();
        $this->configure(self::GATES);
        [$ada, $bob] = [$this->visitor(self::ADA), $this->visitor('bob')];
        Queue::push(new Step('job'));
        $rate = fn () => $bob->get('queues/default')['limits']['rate'];
        $override = '{"for":3600,"rate":"5/s"}';

        $this->assertSame([403, ''], [$bob->change('POST', 'queues/default/limits', $override), $rate()]);
        $this->assertSame([200, '5/s'], [$ada->change('POST', 'queues/default/limits', $override), $rate()]);
        $this->assertSame([200, ''], [$ada->change('DELETE', 'queues/default/limits'), $rate()]);

        $this->assertSame(200, $ada->change('POST', 'queues/default/pause', '{"for":3600,"group":"<b>"}'));
        $this->assertSame(['<b>'], array_column($bob->get('queues/default/groups')['groups'], 'group'));
        $this->assertArrayHasKey('hosts', $bob->get('history/processes?range=hour'));
    }

    public function testPollsLeaveTheSessionAlone(): void
    {
        $worker = "[web]\nworker = 'public/worker.php'";
        foreach (['file' => ['[web]' => $worker], 'cookie' => []] as $driver => $tomlChanges) {
            $this->serveSite($tomlChanges);
            $this->configure(['session.driver' => $driver] + self::GATES);
            $this->server->run('pogod php reload');
            [$ada, $bob] = [$this->visitor(self::ADA), $this->visitor('bob')];

            $ada->read('/save');
            $this->assertSame(['operate', 'read'], [$ada->get('session')['role'], $bob->get('session')['role']]);
            $this->assertSame(200, $ada->change('POST', 'schedules/laravel/pause'));

            $this->project->run('find storage/sessions -type f -exec touch -d -1min {} +');
            $this->assertArrayHasKey('queues', $ada->get('queues'));
            $this->assertNull($ada->header('Set-Cookie'));
            $this->assertSame('', $this->project->run('find storage/sessions -type f -newermt -50sec'));

            $this->assertSame('Saved at save', $ada->read('/saved'));
            $this->assertSame(' at saved', $ada->read('/saved'));
            $this->project->close();
        }
    }

    public function testPageAndFilesAtAnyAddress(): void
    {
        $this->serveSite();
        $ada = $this->visitor();
        $this->assertHasPage($ada, '/pogod', '/');
        $this->assertHasPage($ada, '/pogod/', '/pogod/');

        // A PHP without the extension, in a directory, with everything cached.
        $this->project->write('config/services.php', "<?php return ['pogod' => ['dashboard' => "
            . "['path' => '/admin/jobs/', 'domain' => '{$this->server->host}']]];");
        $this->artisan('config:cache');
        $this->artisan('route:cache');
        $plain = $this->servePlainly('-u POGOD_SOCKET BASE=/shop');
        $this->assertHasPage($plain, '/shop/admin/jobs', '/shop/admin/');
        $this->assertSame('operate', json_decode($plain->read('/shop/admin/jobs/api/v1/session'))->role);
        $this->assertSame(404, $plain->ask('GET', '/shop/admin/jobs', ['Host: localhost']));
        $this->assertSame(404, $plain->ask('GET', '/shop/pogod'));

        $this->server->kill();
        $this->assertSame(502, $plain->ask('GET', '/shop/admin/jobs'));
        $this->assertStringContainsString('Does `pogod serve` run?', $plain->body);
        $this->assertSame(502, json_decode($plain->read('/shop/admin/jobs/api/v1/overview'))->status);

        $this->project->replace('config/services.php', "'path'", "'enabled' => false, 'path'");
        $this->project->run('rm bootstrap/cache/config.php bootstrap/cache/routes*');
        $this->assertSame(404, $plain->ask('GET', '/shop/admin/jobs'));
    }

    public function testNodeAtAUrl(): void
    {
        $hash = hash('sha256', 'pogod_shop');
        $this->serveSite(['[web]' => "[[admin.tokens]]\nname='shop'\nrole='operate'\nhash='sha256:$hash'\n"
            . '[web]']);
        $url = "http://{$this->server->host}:8082";
        $ada = $this->servePlainly("POGOD_SOCKET=gone.sock POGOD_URL=$url POGOD_TOKEN=pogod_shop");
        $this->assertSame(200, $ada->change('POST', 'schedules/laravel/pause'));

        $this->configure(['services.pogod.token' => 'wrong']);
        $this->assertStringContainsString('POGOD_TOKEN', $ada->get('session')['detail']);

        $this->configure(['services.pogod.url' => "$url/elsewhere"]);
        $this->assertStringContainsString('pogod has answered 404', $ada->read('/pogod'));
    }

    public function testLocksAreListedAndReleasedButValuesStayHidden(): void
    {
        $this->serveSite();
        $this->configure(self::GATES);
        [$ada, $bob] = [$this->visitor(self::ADA), $this->visitor('bob')];
        $name = ' <b>é/a+b ';
        $fence = json_decode(pogo_lock_acquire($name, 'first'))->fence;
        pogo_lock_acquire('other', 'second');
        pogo_kv_set('key', 'secret');

        $held = fn () => array_column($bob->get('locks?prefix=' . rawurlencode($name))['locks'], 'fence', 'name');
        $this->assertSame([$name => $fence], $held());
        $figures = $bob->get('kv');
        $this->assertSame([2, 1], [$figures['locks']['keys'], $figures['values']['keys']]);

        $this->assertSame(404, $ada->ask('GET', '/pogod/api/v1/kv/value?key=key'));
        $others = ['locks/acquire', 'locks/release', 'locks/refresh', 'kv/set', 'kv/add', 'kv/increment', 'kv/delete'];
        foreach ([...$others, 'kv/extend', 'kv/clear'] as $path) {
            $this->assertSame(404, $ada->change('POST', $path, '{}'), $path);
        }

        $release = fn (Visitor $visitor, int $fence) =>
            $visitor->change('POST', 'locks/force-release', json_encode(['name' => $name, 'fence' => $fence]));
        $this->assertSame(403, $release($bob, $fence));
        $this->assertSame([200, 7], [$release($ada, $fence + 1), json_decode($ada->body)->code]);
        $this->assertSame([$name => $fence], $held());
        $this->assertSame([200, 1], [$release($ada, $fence), json_decode($ada->body)->code]);
        $this->assertSame([], $held());
    }

    public function testBatches(): void
    {
        $this->serveSite();
        $import = Bus::batch([new Step('a'), new Step('b'), new Step('c')])->name('<b>Ímport')->allowFailures()
            ->dispatch();
        Queue::pop()->fire();
        $this->failNext();
        DB::transaction(fn () => array_map(fn (int $i) => Bus::batch([])->name("Export $i")->dispatch(), range(1, 50)));

        $this->configure(self::GATES);
        [$ada, $bob] = [$this->visitor(self::ADA), $this->visitor('bob')];
        $this->assertTrue($bob->get('session')['batches']);
        $first = $bob->get('batches');
        $last = $bob->get("batches?cursor={$first['next_cursor']}");
        $this->assertSame([50, 1, null], [count($first['batches']), count($last['batches']), $last['next_cursor']]);
        $this->assertSame($last, $bob->get('batches?match=' . rawurlencode('íMP')));
        $this->assertSame(400, $bob->get('batches?match[]=a')['status']);

        $batch = $last['batches'][0];
        $this->assertSame([$import->id, '<b>Ímport', 3, 2, 1, 33], array_values(array_slice($batch, 0, 6)));
        $this->assertSame(1, $bob->get("queues/default/jobs/count?state=failed&tag={$batch['tag']}")['count']);

        $this->assertSame(403, $bob->change('POST', "batches/$import->id/cancel"));
        $this->assertFalse($import->fresh()->cancelled());
        $this->assertSame(404, $ada->change('POST', 'batches/unknown/cancel'));
        $this->assertSame(200, $ada->change('POST', "batches/$import->id/cancel"));
        $this->assertTrue($import->fresh()->cancelled());
        $this->awaitLog('laravel', "/cancelled.*$import->id.*ädä/");

        DB::statement('drop table job_batches');
        $this->assertFalse($bob->get('session')['batches']);
    }

    /** @param string $base where a browser looks for the page's files */
    private function assertHasPage(Visitor $visitor, string $path, string $base): void
    {
        $this->assertSame(200, $visitor->ask('GET', $path), $visitor->body);
        $this->assertStringContainsString("frame-ancestors 'none'", $visitor->header('Content-Security-Policy'));
        $this->assertSame(1, preg_match('/"([^"]*assets\/[^"]*\.js)"/', $visitor->body, $script), $visitor->body);

        $this->assertSame(200, $visitor->ask('GET', $base . $script[1]));
        $this->assertStringContainsString('javascript', $visitor->header('Content-Type'));
        $this->assertStringContainsString('immutable', $visitor->header('Cache-Control'));
        $this->assertNull($visitor->header('Set-Cookie'));
    }

    /** Starts PHP's own web server, without the extension. */
    private function servePlainly(string $env): Visitor
    {
        $address = "{$this->server->host}:8090";
        $this->project->start("env $env " . PlainPhp::command() . " -d opcache.enable=0 -S $address front.php");
        $this->project->await('it listens', fn () => @stream_socket_client("tcp://$address"));

        return new Visitor($this->project, "http://$address");
    }

    private function isPaused(): bool
    {
        return Node::status('default')[0]['paused'];
    }

    private function awaitLog(string $name, string $pattern): void
    {
        $this->project->await($pattern, fn () => preg_match($pattern, $this->project->read("storage/logs/$name.log")));
    }
}
