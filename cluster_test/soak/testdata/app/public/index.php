<?php

declare(strict_types=1);

$number = (int) substr($_SERVER['REQUEST_URI'], 1);
pogo_page_route("/orders/$number");

$answer = pogo_queue_push('orders', "$number plain 0 ");
http_response_code(json_decode($answer)->ok ? 200 : 503);
echo $answer, str_repeat('<p>Thank you.', 1000);
