<?php
// The page that is measured, for each request or as the worker: a few bytes, 10 KB of them made of
// many short ones, or a few after some milliseconds of work.
$page = static function (): void {
    if (isset($_GET['rows'])) {
        echo '<table>';
        for ($i = 0, $n = (int) $_GET['rows']; $i < $n; $i++) {
            echo '<tr><td>', $i, '</td><td>row ', $i, ' of the table, for ',
                htmlspecialchars($_GET['name'] ?? '<nobody>'), "</td></tr>\n";
        }
        echo '</table>';
    } elseif (isset($_GET['work'])) {
        for ($text = '', $i = 0; $i < 5000 * $_GET['work']; $i++) {
            $text = md5($text . $i);
        }
        echo $text;
    } else {
        echo 'hello';
    }
};
if (isset($_SERVER['FRANKENPHP_WORKER'])) {
    while (frankenphp_handle_request($page)) {
    }
} else {
    ob_start();
    $page();
}
