<?php

declare(strict_types=1);

namespace Pogod\Laravel\Tests;

use Illuminate\Queue\QueueManager;
use Illuminate\Support\Facades\Queue;
use Pogod\Client;
use Pogod\Laravel\Tests\Support\Browser;
use Pogod\Laravel\Tests\Support\Project;
use Pogod\Laravel\Tests\Support\TestCase;
use Pogod\Tests\Support\PlainPhp;

/** How a PHP without pogo.so finds its node, and what it says when something is in the way. */
final class WithoutExtensionTest extends TestCase
{
    private const TOKEN = 'pogod_of-the-shop';

    public function testPushThroughProxyTakesEffectOnce(): void
    {
        $this->serve(workers: 0);
        $proxy = $this->startProxy();
        $push = fn (string $way, string $payload = 'job', float $timeout = 60) =>
            PlainPhp::call([['push', $way, $payload]], ['url' => "$proxy/$way/", 'timeout' => $timeout])[0];

        foreach (['whole', 'chunked', 'endless'] as $way) {
            $this->assertSame($push($way)['id'], $this->jobs('ready', $way)[0]['id']);
        }

        foreach (['cut', 'dropped', 'garbled', '200', '500', '502', '503', '504', 'silent'] as $way) {
            $answer = $push($way, timeout: $way === 'silent' ? 1 : 60);
            $this->assertSame(5, $answer['code'], $way);
            $this->assertStringEndsWith('the outcome is unknown', $answer['message']);
            $this->assertSame(1, $this->project->await('the job is there', fn () => Queue::size($way)));
        }

        // The long payloads do not fit the buffers of a socket.
        foreach ([['301', 2, 1], ['403', 2, 1], ['413', 3, 1], ['deaf', 2, 15 << 20]] as [$way, $code, $bytes]) {
            $answer = $push($way, str_repeat('x', $bytes));
            $this->assertSame($code, $answer['code'], $way);
            $this->assertStringEndsWith('nothing was done', $answer['message']);
        }
    }

    public function testClientThatAPhpWithTheExtensionHasStoredWorks(): void
    {
        $this->serve(workers: 0);
        $stored = base64_encode(serialize(new Client()));
        $code = "\$client = unserialize(base64_decode('$stored')); echo \$client->push('default', 'job');"
            . 'unserialize(serialize($client))->push("default", "the next link of a chain");';

        $this->assertStringStartsWith('{"ok":true', $this->evaluate($code, "POGOD_URL={$this->startProxy()}/whole"));
        $this->assertSame(2, Queue::size());
    }

    public function testStoredClientKeepsItsTimeOutButNoTokenIsStored(): void
    {
        $this->serve(workers: 0);
        $stored = base64_encode(serialize(new Client(timeout: 0.25)));
        $code = "echo unserialize(base64_decode('$stored'))->pause('default');"
            . 'serialize(new Pogod\Client(token: "secret"));';

        $printed = $this->evaluate($code, "POGOD_URL={$this->startProxy()}/silent");
        $this->assertStringContainsString('within 0.25 s', $printed);
        $this->assertStringEndsWith('is not allowed', $printed);
    }

    public function testUniqueLockStaysOnlyIfTheJobMayExist(): void
    {
        $this->serve(workers: 0);
        $proxy = $this->startProxy();
        $push = fn (string $way) => $this->evaluate('dispatch(new App\UniqueStep("job"));', "POGOD_URL=$proxy/$way");

        $this->assertStringContainsString('nothing was done', $push('403'));
        $this->assertStringContainsString('the outcome is unknown', $push('504'));
        $this->assertSame('', $push('whole'));
        $this->assertSame(1, Queue::size());
    }

    public function testUrlWithTokenAndAuthority(): void
    {
        $token = '[[admin.tokens]]' . "\nname = 'shop'\nrole = 'app'\nhash = 'sha256:" . hash('sha256', self::TOKEN);
        $this->serve(0, ['[web]' => "$token'\n[web]"]);
        $url = "https://{$this->server->host}:8082";
        $this->project->run('openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node '
            . "-addext subjectAltName=IP:{$this->server->host} -keyout admin.key -out admin.crt");
        $this->server->kill();
        $this->project->replace('pogod.toml', '[[admin.', "[admin.tls]\ncert='admin.crt'\nkey='admin.key'\n[[admin.");
        $this->server->startWithoutWaiting()->connect();

        $this->project->write('token', "\u{FEFF}" . self::TOKEN . "\r\n");
        $good = ['url' => $url, 'token' => self::TOKEN, 'authority' => "{$this->project->dir}/admin.crt"];
        $push = fn (array $options) => PlainPhp::call([['push', 'default', '{}']], $options + $good)[0];
        $mistakes = [
            'not known here' => ['token' => 'wrong'],
            'a token is needed' => ['token' => ''],
            'one word' => ['token' => "a\r\nHost: b"],
            'cannot be read' => ['token' => null, 'tokenFile' => "{$this->project->dir}/gone"],
            'certificate verify failed' => ['authority' => null],
            'POGOD_URL must be like' => ['url' => "{$this->server->host}:8082"],
        ];
        $fromFile = ['token' => null, 'tokenFile' => "{$this->project->dir}/token"];
        $this->project->await('the node takes a push', fn () => $push($fromFile)['ok']);
        foreach ($mistakes as $says => $options) {
            $answer = $push($options);
            $this->assertSame(2, $answer['code'], $says);
            $this->assertStringContainsString($says, $answer['message']);
        }

        // From .env, and then from the cached configuration alone.
        $env = $this->project->read('.env');
        $lines = ["POGOD_URL=$url/", 'POGOD_TOKEN=' . self::TOKEN, 'POGOD_ADMIN_CA=admin.crt'];
        $this->project->write('.env', implode("\n", [$env, ...$lines]));
        $this->assertSame('', $this->evaluate('dispatch(new App\Step("job"));', 'POGOD_SOCKET=gone.sock'));
        $this->project->run(PlainPhp::command() . ' artisan config:cache');
        $this->project->write('.env', $env);
        $this->assertSame('', $this->evaluate('dispatch(new App\Step("job"));', 'POGOD_SOCKET=gone.sock'));
        $this->assertSame(3, Queue::size());
    }

    public function testApplicationOverItsOwnSocket(): void
    {
        $this->serve(workers: 0, project: Project::installed());
        $browser = new Browser($this->server);
        $browser->subscribe('orders');
        $artisan = fn (string $command) => $this->server->run(PlainPhp::command() . " artisan $command 2>&1; echo $?");

        $this->assertSame('3', $this->evaluate('
            app("queue")->bulk([new App\Step("a", "throw"), new App\Step("b"), new App\Step("c")]);
            app(Illuminate\Contracts\Broadcasting\Factory::class)->connection()->broadcast(["orders"], "made", [7]);
            echo app("queue")->size();', '-u POGOD_SOCKET'));
        $this->assertSame([7], $browser->expect('made'));

        $artisan('queue:work --once');
        $this->assertStringContainsString('App\Step', $artisan('queue:failed'));
        $artisan('queue:retry all');
        $this->assertSame([], $this->jobs('failed'));
        $this->assertStringContainsString('Cleared 3 jobs', $artisan('queue:clear --force'));

        method_exists(QueueManager::class, 'pauseFor')
            ? $artisan('queue:pause pogod:default')
            : $this->evaluate('app("queue")->connection()->pause();');
        $this->assertTrue(json_decode(pogo_queue_status('default'))->queues[0]->paused);

        $this->assertStringEndsWith("0\n", $artisan('queue:work sync --once --sleep=0'));
    }

    /** No call is made, because the machine's socket may be that of a real node. */
    public function testWhichSocket(): void
    {
        $this->serve(workers: 0);
        $dir = $this->project->dir;
        $find = fn (string $code, string $options = '') => $this->server->run(PlainPhp::command() . " $options -r "
            . escapeshellarg('require "' . dirname(__DIR__, 2) . '/src/Http/Socket.php"; '
                . 'require "' . dirname(__DIR__, 2) . '/src/Http/Instances.php"; '
                . 'function find($in = null) { echo Pogod\Http\Socket::find($in), " "; } ' . $code));
        $this->server->kill();
        $this->project->run('rm .pogod/pogod.sock');

        $own = "$dir/.pogod/pogod.sock ";
        $this->assertSame("$own$own$own", $find('find(); chdir("public"); find(); chdir("/"); find();'));
        $this->assertSame('a a ', $find('find(); putenv("POGOD_SOCKET=b"); find();', '-d pogo.socket=a'));
        $this->assertSame('b ', $find('putenv("POGOD_SOCKET=b"); find();'));

        $this->assertSame("$own$own$own", $find('chdir("public"); find("."); find(""); find("gone");'));

        chmod($dir, 0o777);
        $this->assertSame($own, $find('chdir("public"); find();'));

        chmod($dir, 0o1777); // as /tmp
        $this->assertSame("$own/run/pogod/pogod.sock ", $find('find(getcwd()); find(getcwd() . "/public");'));
    }

    /** Runs code in the application from another directory. It returns what that prints, or its exception's message. */
    private function evaluate(string $code, string $env = ''): string
    {
        $this->project->write('code.php', '<?php require __DIR__ . "/vendor/autoload.php";
            (require __DIR__ . "/bootstrap/app.php")->make(Illuminate\Contracts\Console\Kernel::class)->bootstrap();
            try { ' . $code . ' } catch (Throwable $e) { echo $e->getMessage(); }');

        return $this->project->run("cd / && env $env " . PlainPhp::command() . ' "$OLDPWD/code.php"');
    }

    /** @return string its URL */
    private function startProxy(): string
    {
        $script = escapeshellarg(__DIR__ . '/client/proxy.php');
        $this->project->start(PlainPhp::command() . " $script .pogod/pogod.sock");

        return 'http://127.0.0.1:' . $this->project->await('it listens', fn () => $this->project->read('proxy.port'));
    }
}
