<?php

declare(strict_types=1);

namespace Pogod\Tests;

use Pogod\Tests\Support\RemoteCoreTestCase;

/** POGOD_URL in a PHP that has pogo.so. */
final class UrlBesideExtensionTest extends RemoteCoreTestCase
{
    public function testUrlWinsOutsideANode(): void
    {
        $this->serve();
        $this->script('work.php', '(new Pogod\Client())->push("default", "job");
            Pogod\Worker::run(function ($job) {
                $job->step("push", fn () => (new Pogod\Client())->push("next", "of a step"));
                file_put_contents("done", $job->payload);
            });');
        $env = ['POGOD_URL' => $this->url, 'POGOD_TOKEN' => self::TOKEN, 'POGOD_SOCKET' => 'nobody.sock'];
        $this->dir->start('pogod php work.php', $env);

        $this->assertSame('job', $this->dir->await('the job is done', fn () => $this->dir->read('done')));
        $this->assertSame(['of a step'], array_column($this->jobs('next'), 'payload'));
        $this->assertStringContainsString(realpath($this->dir->dir), $this->server->run('pogod queue workers'));
    }

    public function testPhpOfANodeKeepsItAndRefusesAnotherCluster(): void
    {
        $this->serve();
        $near = new Server($this->dir, '.near');
        $this->script('try.php', sprintf('foreach (%s as $name => $url) {
                try {
                    $said[$name] = json_decode((new Pogod\Client($url, "%s"))->push("near", "job"))->ok;
                } catch (RuntimeException $e) {
                    $said[$name] = substr($e->getMessage(), 0, 31);
                }
            }
            echo $text = json_encode($said);
            file_put_contents(PHP_SAPI, $text);', var_export([
            'own' => "http://$near->host:8082",
            'down' => "http://$near->host:8089",
            'other' => $this->url,
        ], true), self::TOKEN));
        $this->dir->write('public/index.php', '<?php require "' . $this->dir->dir . '/try.php";');
        $daemon = "\n[[daemon]]\nname = 'try'\ncommand = 'php try.php; exec sleep 600'\n";
        $this->dir->write('near.toml', $this->dir->read('pogod.toml') . $daemon);
        $near->start("TMPDIR={$this->dir->dir} pogod serve --config near.toml");

        $expected = '{"own":true,"down":true,"other":"POGOD_URL names another cluster"}';
        $this->assertSame($expected, $this->dir->await('the daemon has tried', fn () => $this->dir->read('cli')));
        $this->assertSame($expected, file_get_contents("http://$near->host:8080/"));
        $this->assertSame([], $this->jobs('near'));
    }

    private function script(string $file, string $code): void
    {
        $this->dir->write($file, '<?php require "' . dirname(__DIR__) . "/src/autoload.php\"; $code");
    }
}
