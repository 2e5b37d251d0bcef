<?php

declare(strict_types=1);

namespace Pogod\Tests;

use PHPUnit\Framework\Attributes\TestWith;
use Pogod\Tests\Support\Certificate;
use Pogod\Tests\Support\Fpm;
use Pogod\Tests\Support\PlainPhp;
use Pogod\Tests\Support\RemoteCoreTestCase;

/** The connection that a page of php-fpm leaves to the next. One process runs all pages of a test. */
final class KeptConnectionTest extends RemoteCoreTestCase
{
    private const PAGE = __DIR__ . '/client/page.php';

    private const ENDS = [
        'exit' => 'exit',
        'exception' => 'throw new LogicException()',
        'memory limit' => 'str_repeat("x", 1 << 30)',
        'time limit' => 'posix_kill(getmypid(), 27); while (true)', // the signal of its timer
        'fiber that is never resumed' => 'Fiber::suspend()',
        'kill' => 'posix_kill(getmypid(), 9)',
    ];

    /** What the client has just written or read. */
    private const MOMENTS = ['POST ', 'half-sent', 'all-sent', ' 200 OK'];

    private ?Fpm $fpm = null;

    /** @var array<string, string> of each page */
    private array $settings = ['POGOD_TOKEN' => self::TOKEN];

    protected function setUp(): void
    {
        parent::setUp();
        getenv('FPM_BIN') || $this->markTestSkipped("It needs the distribution's PHP.");
    }

    protected function tearDown(): void
    {
        $this->fpm?->stop();
        parent::tearDown();
    }

    #[TestWith(['serveTls'])]
    #[TestWith(['serveBehindNginx'])]
    public function testPageThatIsKilledInMidCallDoesNotDisturbTheNext(string $serve): void
    {
        $this->$serve();
        $port = $this->keptPort();

        $ids = [];
        foreach (self::ENDS as $name => $end) {
            foreach (self::MOMENTS as $moment) {
                $killed = $this->page(<<<PHP
                    \$after = function (\$bytes) { if (str_contains(\$bytes, '$moment')) { $end; } };
                    \$body = '{"payload":"half-sent' . str_repeat(' ', 300_000) . 'all-sent"}';
                    \$api = new Pogod\Http\Api(\$_SERVER['POGOD_URL'], \$_SERVER['POGOD_TOKEN'], null,
                        \$_SERVER['POGOD_ADMIN_CA'] ?? null, null, 30);
                    \$fiber = new Fiber(fn () => \$api->request('POST', 'queues/killed/jobs', 'ok', \$body));
                    \$fiber->start();
                    return \$fiber->isTerminated();
                    PHP);
                $this->assertNotTrue($killed?->result, "$name at $moment");

                $next = $this->page("return \$push('$name at $moment');");
                $this->assertNotSame($port, $next->port, "$name at $moment");
                $port = $next->port;
                $ids["$name at $moment"] = $next->result->id;
            }
        }

        $this->assertSame($ids, array_column($this->jobs('q'), 'id', 'payload'));
        $this->assertCount(count($ids), $this->jobs('q'));
    }

    public function testCallsWithinACallAndAfterThePagesEnd(): void
    {
        $this->serveTls();
        $this->keptPort();

        $ids = $this->page('
            $after = fn ($bytes) => Fiber::getCurrent() && str_contains($bytes, " 200 OK") && Fiber::suspend();
            $fiber = new Fiber(fn () => $push("outer")->id);
            $fiber->start();
            $inner = $push("inner")->id;
            $fiber->resume();
            ob_start(fn ($output) => $push("last")->ok ? $output : "");
            return [$fiber->getReturn(), $inner];
        ')->result;
        $this->page('$push("next");');

        $this->assertSame(['outer', 'inner', 'last', 'next'], array_column($this->jobs('q'), 'payload'));
        $this->assertSame($ids, array_slice(array_column($this->jobs('q'), 'id'), 0, 2));
    }

    /** Debian's php-fpm cannot fork, but PHP's own web server can. */
    public function testForkedChildOpensItsOwn(): void
    {
        $this->serveTls();
        $listen = "{$this->server->host}:8090";
        $this->dir->start(PlainPhp::command() . " -S $listen " . escapeshellarg(self::PAGE), $this->settings);
        $this->dir->await('it listens', fn (): mixed => @stream_socket_client("tcp://$listen"));
        $page = fn (string $code): object => json_decode(file_get_contents("http://$listen/?code=" . urlencode($code)));

        $first = $page('$push("first");');
        $page('if (pcntl_fork() === 0) {
                $push("child");
                file_put_contents("port", $port);
                posix_kill(getmypid(), SIGKILL);
            }
            pcntl_wait($status);
            $push("parent");');

        $this->assertNotContains($this->dir->read('port'), ['', $first->port]);
        $this->assertSame(['first', 'child', 'parent'], array_column($this->jobs('q'), 'payload'));
    }

    public function testItServesNoOtherSettings(): void
    {
        $this->serveTls();
        Certificate::make($this->dir, 'other', $this->server->host);
        $refusal = fn (array $settings): string => $this->page('return $push("");', $settings)->result->message;
        $this->keptPort();

        $this->assertStringContainsString('verify failed', $refusal(['POGOD_ADMIN_CA' => '']));
        $this->assertStringContainsString('verify failed', $refusal(['POGOD_ADMIN_CA' => $this->path('other.crt')]));
        $this->assertStringContainsString('a token is needed', $refusal(['POGOD_TOKEN' => '']));

        $this->keptPort();
        $this->dir->write('authority.crt', $this->dir->read('other.crt'));
        $this->assertStringContainsString('verify failed', $refusal([]));
        $this->assertSame([], $this->jobs('q'));
    }

    public function testItTrustsWhatPhpTrusts(): void
    {
        $this->serveTls();
        Certificate::make($this->dir, 'other', $this->server->host);
        Certificate::addTo($this->dir, 'admin', 'with');
        Certificate::addTo($this->dir, 'other', 'without');
        $this->dir->run('openssl x509 -in admin.crt -addreject serverAuth -out rejected.crt');
        $cases = [
            [true, 'other.crt', 'with', ''],
            [true, 'admin.crt', 'without', ''],
            [false, 'other.crt', 'without', ''],
            [false, 'rejected.crt', 'with', ''],
            [false, 'admin.crt', 'with', '-d openssl.cafile=other.crt'],
            [false, 'admin.crt', 'with', '-d openssl.capath=without'],
        ];

        $code = 'set_error_handler(null);
            $note((bool) @file_get_contents(getenv("POGOD_URL") . "/healthz"));
            $note(json_decode($pogod->push("q", ""))->ok);';
        foreach ($cases as [$isTrusted, $file, $directory, $flags]) {
            $env = ['POGOD_ADMIN_CA' => '', 'SSL_CERT_FILE' => $file, 'SSL_CERT_DIR' => $directory] + $this->settings;
            $notes = $this->evaluate($code, $env, flags: $flags);
            $this->assertSame([$isTrusted, $isTrusted], $notes, "$file $directory $flags");
        }
    }

    public function testDroppedConnectionFailsNoCall(): void
    {
        $this->serveTls();
        $this->keptPort();
        $this->server->kill();
        $this->startNode();
        $this->assertTrue($this->page('return $push("after a restart")->ok;')->result);

        $this->settings['POGOD_URL'] = str_replace('http:', 'https:', $this->proxy);
        foreach (['push("q", "once")', 'status()', 'pause("q")'] as $call) {
            $this->keptPort();
            $this->dir->write('forget', '');
            $this->assertNull($this->page("\$pogod->$call; return \$pogod->lastError();")->result, $call);
        }
        $this->assertSame(['after a restart', 'once'], array_column($this->jobs('q'), 'payload'));
    }

    public function testOldConnectionIsReplaced(): void
    {
        $this->serveTls();
        $port = $this->keptPort();

        $later = $this->page('namespace Pogod\Answers; function hrtime() { return \hrtime(true) + 61e9; } $push("");');
        $this->assertNotSame($port, $later->port);
    }

    #[TestWith(['proxy_hide_header Pogod-Keep;', ''])]
    #[TestWith(['', '1'])]
    public function testNoneIsKeptUnlessBothSidesWantIt(string $directive, string $isSimple): void
    {
        $this->serveBehindNginx($directive);
        $this->settings['POGOD_SIMPLE_HTTP'] = $isSimple;
        $port = explode(':', $this->page('$push("");')->port)[1];

        $established = sprintf('/:%04X \w+:%04X 01 /', $port, 8090);
        $this->assertSame(0, preg_match($established, file_get_contents('/proc/net/tcp')));
    }

    private function serveTls(): void
    {
        Certificate::make($this->dir, 'admin', $this->server->host);
        $this->dir->write('authority.crt', $this->dir->read('admin.crt'));
        $this->serve(Certificate::TOML);
        $this->settings['POGOD_URL'] = str_replace('http:', 'https:', $this->url);
        $this->settings['POGOD_ADMIN_CA'] = $this->path('authority.crt');
    }

    private function serveBehindNginx(string $directives = ''): void
    {
        $this->serve();
        $listen = "{$this->server->host}:8090";
        $paths = implode(preg_filter('/$/', '_temp_path nginx;', ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']));
        $this->dir->write('nginx.conf', "daemon off; master_process off; pid nginx.pid; events {}
            http { access_log off; $paths $directives
            server { listen $listen; location / { proxy_pass $this->url; }}}");

        $this->dir->start('"$NGINX_BIN" -p "$PWD" -e nginx.log -c nginx.conf');
        $this->dir->await('nginx listens', fn (): mixed => @stream_socket_client("tcp://$listen"));
        $this->settings['POGOD_URL'] = "http://$listen";
    }

    /** Runs pages until a push, a read and a push have had the same connection. On a slow machine, a knock may fail. */
    private function keptPort(): string
    {
        return $this->dir->await('pages share a connection', function (): ?string {
            $pages = array_map($this->page(...), ['$push("", "warm");', '$pogod->status();', '$push("", "warm");']);
            $ports = array_unique(array_column($pages, 'port'));

            return count($ports) === 1 ? $ports[0] : null;
        });
    }

    /** Returns null if the page has not reached its end. */
    private function page(string $code, array $settings = []): ?object
    {
        $this->fpm ??= new Fpm($this->dir);
        $parameters = ['QUERY_STRING' => 'code=' . urlencode($code)] + $settings + $this->settings;

        return json_decode(Fpm::receive($this->fpm->send(self::PAGE, $parameters)));
    }

    private function path(string $file): string
    {
        return "{$this->dir->dir}/$file";
    }
}
