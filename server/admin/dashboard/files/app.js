var Ie,Wc,ih,io,ga,Dr,Bc,Lr,Hc,_a,ba,ch,Qs=Symbol.for("pv"),Ir={},Wr=[],uh=/^m(i|n|o|s|text|space)$/,jc=Array.isArray,wa=Wr.slice,Oo=Object.assign;function To(e){e&&e.parentNode&&e.remove()}function zc(e,t,n){
var o,s,r,a={},i=arguments.length;for(r in t)r=="key"?o=t[r]:r=="ref"&&typeof e!="function"?s=t[r]:a[r]=t[r];return i>2&&(a.children=i>3?wa.call(arguments,2):n),Gs(e,a,o,s,null)}function Gs(e,t,n,o,s){var r={type:e,props:t,key:n,ref:o,__k:null,__:null,__b:0,__e:null,__c:null,constructor:Qs,__v:s||++Wc,__i:-1,__u:0};return!s&&Ie.vnode&&Ie.vnode(r),r}function Br(e){return e.children}function qr(e,t){this.props=e,this.context=t,this.__g=0}function Mo(e,t){if(t!=null){for(var n;t<e.__k.length;t++)if((n=e.__k[t])&&n.__e)return n.__e;if(typeof e.type!=
"function"||e.props.__P)return null}return e.__&&Mo(e.__,e.__i+1)}function Dc(e){(8&e.__g||(e.__g|=8,io.push(e),Dr++))&&ga==Ie.debounceRendering||((ga=Ie.debounceRendering)||queueMicrotask)(Uc)}function Uc(){
try{for(var e,t,n,o,s,r,a,i=1;io.length;)if(Ie.__k&&Ie.__k(),io.length>i&&io.sort(Bc),e=io.shift(),i=io.length,e&&8&e.__g&&(s=e.__P)&&(o=(t=e.__v).__e,r=[],a=[],(n=Oo({constructor:Qs},t)).__v=t.__v+1,
Ie.vnode&&Ie.vnode(n),ya(s,n,t,e.__n,s.namespaceURI,32&t.__u?[o]:null,r,o||Mo(t),32&t.__u,a),n.__v=t.__v,n.__.__k[n.__i]=n,Qc(r,n,a),t.__=t.__e=null,n.__e!=o))for(;(n=n.__)&&n.__c&&!n.props.__P;)n.__e=
null,n.__k.some(function(c){return c&&(n.__e=c.__e)})}finally{(Dr=io.length)&&(ga||queueMicrotask)(Uc)}}function Vc(e,t,n,o,s,r,a,i,c,f,d){var m,h,$,y,_,k,S,x=o.__k||Wr;for(jc(t)||(t=[t]),c=fh(n,t,x,c,
k=t.length),m=0;m<k;m++)($=n.__k[m])!=null&&(h=~$.__i&&x[$.__i]||Ir,$.__i=m,S=ya(e,$,h,s,r,a,i,c,f,d),y=$.__e,(h.ref!=$.ref||8&h.__u)&&(h.ref&&va(h.ref,null,$,h),$.ref&&d.push($.ref,$.__c||y,$)),_=_||
y,!(4&$.__u)||$.__v&&c&&c==h.__e&&typeof $.type=="function"?typeof $.type=="function"&&S!==void 0?c=S:y&&(c=y.nextSibling):c=Jc($,c,e,!h.__v),h.__&&(h.__=h.__e=null),$.__u&=-21);return n.__e=_,c}function fh(e,t,n,o,s){
var r,a,i,c,f,d,m,h,$,y=n.length,_=y,k=0,S=0,x=e.__k=Array(s);for(r=0;r<s;r++)(a=t[r])!=null&&typeof a!="boolean"&&typeof a!="function"?(typeof a!="object"||a.constructor===String?a=x[r]=Gs(null,a):jc(
a)?a=x[r]=Gs(Br,{children:a}):a.constructor===Qs&&a.__b?a=x[r]=Gs(a.type,a.props,a.key,a.ref,a.__v):x[r]=a,c=r+k,a.__=e,a.__b=e.__b+1,i=null,~(f=a.__i=dh(a,n,c,_))&&(_--,(i=n[f])&&(i.__u|=2)),i&&i.__v?
(a.__u|=16,f==c-1?k--:f==c+1?k++:f!=c&&(f>c?k--:k++,S=1)):(~f||(s>y?k--:s<y&&k++),typeof a.type!="function"&&(a.__u|=4))):x[r]=null;if(S){for(d=[],m=[],r=0;r<s;r++)if((a=x[r])&&16&a.__u){for(k=0,h=d.length;k<
h;)d[$=k+h>>1]<a.__i?k=$+1:h=$;d[k]=a.__i,m[r]=k+1}for(k=d.length;r--;)m[r]&&(m[r]==k?k--:x[r].__u|=4)}if(_)for(r=0;r<y;r++)!(i=n[r])||2&i.__u||(i.__e==o&&(o=Mo(i)),ka(i,i));return o}function Jc(e,t,n,o){
var s,r,a,i,c;if(typeof e.type=="function"){if(e.props.__P)return t;if(s=e.__k)for(r=0;r<s.length;r++)(a=s[r])&&(a.__=e,t=Jc(a,t,n,!1));return t}for(t&&!t.parentNode&&(t=Mo(e))&&!t.parentNode&&(t=null),
i=e.__e,c=t;c&&c.nodeType==8;)c=c.nextSibling;for(i!=c&&(!o&&n.moveBefore&&i.parentNode?n.moveBefore(i,t):n.insertBefore(i,t||null)),t=i;(t=t&&t.nextSibling)&&t.nodeType==8&&!t.data.startsWith("$s");)
;return t}function dh(e,t,n,o){var s,r=e.key,a=e.type,i=t[n],c=i&&!(2&i.__u);if(i===null&&r==null||c&&r==i.key&&a==i.type)return n;if(o>(c?1:0)){for(s=n-1;s>=0;s--)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s;
for(s=n+1;s<t.length;s++)if((i=t[s])&&!(2&i.__u)&&r==i.key&&a==i.type)return s}return-1}function Ic(e,t,n){n==null&&(n=""),t[0]=="-"?e.setProperty(t,n):e[t]=n}function Rr(e,t,n,o,s){var r,a;if(t=="sty\
le")if(typeof n=="string")e.style.cssText=n;else{if(typeof o=="string"&&(e.style.cssText=o=""),o)for(t in o)n&&t in n||Ic(e.style,t);if(n)for(t in n)o&&n[t]===o[t]||Ic(e.style,t,n[t])}else if(t[0]=="o"&&
t[1]=="n")typeof n!="function"&&(n=null),(e.__e||(e.__e={}))[t]=n,n&&typeof o=="function"||(a=ba[t]||(ba[t]=ph(t)),(e.__a||(e.__a={}))[t]=_a,r=t!=(t=t.replace(Hc,"$1")),(t=t.slice(2))[0]<"a"&&(t=t.toLowerCase()),
n?e.addEventListener(t,a,r):e.removeEventListener(t,a,r));else{if(s=="http://www.w3.org/2000/svg")t=t.replace(/xlink(H|:h)/,"h").replace(/sName$/,"s");else if(t!="width"&&t!="height"&&t!="href"&&t!="l\
ist"&&t!="form"&&t!="tabIndex"&&t!="download"&&t!="rowSpan"&&t!="colSpan"&&t!="role"&&t!="popover"&&t in e)try{return void(e[t]=n??"")}catch{}if(typeof n=="function")return;n==null||n===!1&&t[4]!="-"?
e.removeAttribute(t):e.setAttribute(t,t=="popover"&&n==1?"":n)}}function ph(e){return function(t){var n=this.__e;if(n){if(n=n[e],t[Lr]==null)t[Lr]=_a++;else if(t[Lr]<this.__a[e])return;return n(Ie.event?
Ie.event(t):t)}}}function ya(e,t,n,o,s,r,a,i,c,f){var d,m,h,$,y,_,k,S,x,E,T,j,q,ee,Y,he,Z,R,X=t.type;if(t.constructor!==Qs)return null;128&n.__u&&(c=32&n.__u,d=n.__c.__z)&&(t.__u|=c,m=r=[],d.nodeType==
8?i=Fr(d,r):r.push(d),i=r[0]||i),(d=Ie.__b)&&d(t);e:if(typeof X=="function"){h=a.length;try{if(S=t.props,x=(d=X.prototype)&&d.render,E=(d=X.contextType)&&o[d.__c],T=d?E?E.props.value:d.__:o,($=n.__c)?
(t.__c=$,2&$.__g&&($.__g|=1)):(x?t.__c=$=new X(S,T):(t.__c=$=new qr(S,T),$.constructor=X,$.render=$h),E&&E.sub($),$.state||($.state={}),$.__n=o,$.__g|=8,$.__h=[],$.__k=[]),x&&($.__s||($.__s=$.state),X.
getDerivedStateFromProps&&($.__s==$.state&&($.__s=Oo({},$.__s)),Oo($.__s,X.getDerivedStateFromProps(S,$.__s)))),y=$.props,_=$.state,$.__v=t,n.__c){if(S!==y&&x&&!X.getDerivedStateFromProps&&$.componentWillReceiveProps&&
$.componentWillReceiveProps(S,T),t.__v==n.__v&&!(8&$.__g)||!(4&$.__g)&&$.shouldComponentUpdate&&$.shouldComponentUpdate(S,$.__s,T)===!1){t.__v!=n.__v&&($.props=S,$.state=$.__s,$.__g&=-9),t.__e=n.__e,t.
__k=n.__k,t.__k.some(function(I){I&&(I.__=t)}),Wr.push.apply($.__h,$.__k),$.__k=[],$.__h.length&&a.push($),i=Mo(n);break e}$.componentWillUpdate&&$.componentWillUpdate(S,$.__s,T),x&&$.componentDidUpdate&&
$.__h.push(function(){$.componentDidUpdate(y,_,k)})}else x&&!X.getDerivedStateFromProps&&$.componentWillMount&&$.componentWillMount(),x&&$.componentDidMount&&$.__h.push($.componentDidMount);$.context=
T,$.props=S,$.__P=e,$.__g&=-5,j=Ie.__r,q=x?1:25;do $.__g&=-9,j&&j(t),d=$.render($.props,$.state=$.__s,$.context);while(8&$.__g&&--q);x&&(Wr.push.apply($.__h,$.__k),$.__k=[]),$.state=$.__s,$.getChildContext&&
(o=Oo({},o,$.getChildContext())),x&&n.__c&&$.getSnapshotBeforeUpdate&&(k=$.getSnapshotBeforeUpdate(y,_)),ee=d&&d.type===Br&&d.key==null?d.props.children:d,S.__P&&(d=i,s=(e=S.__P).namespaceURI,c=r=null,
n.props&&n.props.__P!=e&&(n.__k.some(function(I){I&&ka(I,I)}),n.__k=null),i=n.__k&&Mo(n,0)),i=Vc(e,ee,t,n,o,s,r,a,i,c,f),S.__P&&(t.__e=null,i=d),t.__u&=-161,m&&m.some(To),$.__h.length&&a.push($),1&$.__g&&
($.__g&=-4)}catch(I){if(a.length=h,t.__v=null,c||r)if(I&&I.then){if(t.__u|=128|c,r){for(~(Z=r.indexOf(i||void 0))||(Z=r.length);(R=r[Z-1])&&R.nodeType==8;)Z--;for(;Z<r.length;Z++)if(R=r[Z])if(r[Z]=null,
Y){if(R==he)break}else{if(R.nodeType!=8)break;R.data.startsWith("$s")&&(he=Fr(Y=R))}}if(!Y){for(;i&&i.nodeType==8&&i.nextSibling;)i=i.nextSibling;Y=i}(d=Fr(Y=t.__c.__z||(t.__c.__z=Y)))?(t.__e=Y,i=d):t.
__e=i,i=i&&i.nextSibling}else r&&r.some(To);else t.__e=n.__e;t.__k||(t.__k=n.__k||[]),t.__k.some(function(ne){ne&&(ne.__=t)}),I&&I.then||Gc(t),(d=n.__c)&&d.__v!=t&&((t.__c=d).__v=t),Ie.__e(I,t,n)}}else
i=t.__e=mh(n.__e,t,n,o,s,r,a,c,f,e);return(d=Ie.diffed)&&d(t),i}function Fr(e,t){if(e&&e.nodeType==8&&e.data.startsWith("$s"))for(var n=1;e=e.nextSibling;){if(e.nodeType==8){if(e.data.startsWith("$s"))
n++;else if(e.data.startsWith("/$s")&&!--n)return e}t&&t.push(e)}}function Gc(e){e&&(e.__c&&(e.__c.__g|=4),e.__k&&e.__k.some(Gc))}function Qc(e,t,n){for(var o=0;o<n.length;)va(n[o++],n[o++],n[o++]);Ie.
__c&&Ie.__c(t,e),e.some(function(s){try{e=s.__h,s.__h=[],e.some(function(r){r.call(s)})}catch(r){Ie.__e(r,s.__v)}})}function mh(e,t,n,o,s,r,a,i,c,f){var d,m,h,$,y,_,k,S,x=n.props||Ir,E=t.props,T=t.type;
if(T=="svg"?s="http://www.w3.org/2000/svg":T=="math"?s="http://www.w3.org/1998/Math/MathML":s||(s="http://www.w3.org/1999/xhtml"),r){for(d=0;d<r.length;d++)if((y=r[d])&&(T?y.localName==T:y.nodeType==3)){
e=y,r[d]=null;break}}if(!e){if(S=f.ownerDocument||document,!T)return S.createTextNode(E);e=S.createElementNS(s,T,E.is?E:f),i&&(Ie.__m&&Ie.__m(t,r),i=!1),r=null}if(T){if(f=T=="template"&&e.content||e,r=
T=="textarea"&&E.defaultValue!=null?null:r&&wa.call(f.childNodes),!i&&r)for(x={},d=0;d<e.attributes.length;d++)x[(y=e.attributes[d]).name]=y.value;for(d in x)y=x[d],d=="dangerouslySetInnerHTML"?h=y:d==
"children"||d in E||d=="value"&&"defaultValue"in E||d=="checked"&&"defaultChecked"in E||Rr(e,d,null,y,s);for(d in E)y=E[d],d=="children"?$=y:d=="dangerouslySetInnerHTML"?m=y:d=="value"?_=y:d=="checked"?
k=y:i&&typeof y!="function"||x[d]===y||Rr(e,d,y,x[d],s);m?(i||h&&(m.__html==h.__html||m.__html==e.innerHTML)||(e.innerHTML=m.__html),t.__k=[]):(h&&(e.textContent=""),(T=="foreignObject"||s=="http://ww\
w.w3.org/1998/Math/MathML"&&uh.test(T))&&(s="http://www.w3.org/1999/xhtml"),Vc(f,$,t,n,o,s,r,a,r?r[0]:n.__k&&Mo(n,0),i,c),r&&r.some(To)),i&&T!="textarea"||(d="value",T=="progress"&&_==null?e.removeAttribute(
d):_==null||_===e[d]&&(T!="progress"||_)||Rr(e,d,_,x[d],s),d="checked",k!=null&&k!=e[d]&&Rr(e,d,k,x[d],s))}else x===E||i&&e.data==E||(e.data=E);return e}function va(e,t,n,o){try{typeof e=="function"?t?
t.__x=e(t)||1:o&&(o=o.__c||o.__e)&&(t=o.__x)&&(o.__x=null,typeof t=="function"?t():e(null)):e.current=t}catch(s){Ie.__e(s,n)}}function ka(e,t,n){var o,s,r,a;if(Ie.unmount&&Ie.unmount(e),!(o=e.ref)||o.
current&&o.current!=e.__e||va(o,null,t,e),o=e.__c){if(o.componentWillUnmount)try{o.componentWillUnmount()}catch(i){Ie.__e(i,t)}o.__P=o.__n=null}if(o=e.__k)for(a=0;a<o.length;a++)o[a]&&ka(o[a],t,typeof e.
type!="function"||n&&!e.props.__P);n||((o=e.__c)&&(o=o.__z)&&(s=Fr(o,r=[]))&&(o==e.__e&&r.some(To),To(s),To(o)),To(e.__e)),e.__e=e.__c=e.__=null}function $h(e,t,n){return this.constructor(e,n)}function Kc(e,t){
var n,o,s,r;Ie.__&&Ie.__(e,t),t.nodeType==9&&(t=t.documentElement),o=(n=e&&32&e.__u)?null:t.__k,t.__k=Gs(Br,{children:[e]}),s=[],r=[],ya(t,t.__k,o||Ir,Ir,t.namespaceURI,o?null:t.firstChild?wa.call(t.childNodes):
null,s,o?o.__e:t.firstChild,n,r),Qc(s,t.__k,r),t.__k.props.children=null}Ie={__e:function(e,t,n,o){for(var s,r,a;t=t.__;)if((s=t.__c)&&(t=s.__v)&&!(1&s.__g)){s.__g|=4;try{if((a=(r=s.constructor)&&r.getDerivedStateFromError)&&s.setState(r.getDerivedStateFromError(e)),s.componentDidCatch&&
(s.componentDidCatch(e,o||{}),a=1),a&&8&s.__g)return void(s.__g|=2)}catch(i){e=i}}throw Dr=0,e}},Wc=0,ih=function(e){return e!=null&&e.constructor===Qs},qr.prototype.setState=function(e,t){var n=this.
__s;n&&n!=this.state||(n=this.__s=Oo({},this.state)),typeof e=="function"&&(e=e(Oo({},n),this.props)),e&&(Oo(n,e),this.__v&&(t&&this.__k.push(t),Dc(this)))},qr.prototype.forceUpdate=function(e){this.__v&&
(this.__g|=4,e&&this.__h.push(e),Dc(this))},qr.prototype.render=Br,io=[],Dr=0,Bc=function(e,t){return e.__v.__b-t.__v.__b},Lr=Symbol(),Hc=/(PointerCapture)$|Capture$/i,_a=0,ba={},ch=0;var su,Dt,Yc,xa=Object.is,Hr=0,ru=[],jr=[],kt=Ie,Zc=kt.__r,Xc=kt.diffed,eu=kt.__c,tu=kt.unmount;function Ys(e){var t=su++;kt.__h&&kt.__h(Dt,t,Hr||e),Hr=0;var n=Dt.__H||(Dt.__H={__:[],__h:[]});return n.
__[t]||(n.__[t]={})}function z(e){return Hr=1,hh(iu,e)}function hh(e,t,n){var o,s=Ys(2);return s.t=e,s.__c||(s.__=[n?n(t):iu(void 0,t),function(r){var a=(s.__N||s.__)[0],i=s.t(a,r);xa(a,i)||(s.__N=[i,
s.__[1]],s.__c.setState({}))}],s.__c=Dt,Dt.__f||(Dt.__f=!0,Dt.shouldComponentUpdate=(o=Dt.shouldComponentUpdate,function(r,a,i){var c=this.__H;if(!c)return!0;var f=!1,d=this.props!=r;if(c.__.some(function(h){
h.__N&&(f=!0,xa(h.__[0],h.__N[0])||(d=!0))}),o){var m=o.call(this,r,a,i);return f?m||d:m}return!f||d}))),s.__}function It(e,t){var n=Ys(3);!kt.__s&&Ta(n.__H,t)&&(n.__P=!0,n.__=e,n.u=t,Dt.__H.__h.push(
n))}function Te(e,t){var n=Ys(4);!kt.__s&&Ta(n.__H,t)&&(n.__P=!1,n.__=e,n.u=t,Dt.__h.push(n))}function ie(e){return Hr=5,Ve(function(){return{current:e}},[])}function Ve(e,t){var n=Ys(7);return Ta(n.__H,t)&&(n.__=e(),n.__H=t),n.__}function lu(e){var t=Ys(10),n=z();return t.__=e,Dt.componentDidCatch||(Dt.componentDidCatch=function(o,s){t.__&&t.__(o,s),n[1](o)}),[n[0],function(){return n[1]()}]}function au(e){for(var t,n=[],o=function(){try{Ks(t)}catch(s){e?kt.__e(s,{__:(t=t.__P)&&t.__v}):(t.__c=function(){throw s},n.push(t))}};t=jr.shift();)o();jr=n}function gh(){var e;do for(au(1);e=ru.shift();){
var t=e.__H;if(e.__P&&t)try{t.__h.some(Ks),t.__h.some(Sa),t.__h=[]}catch(n){t.__h=[],kt.__e(n,e.__v)}}while(jr.length)}kt.__k=au,kt.__r=function(e){Zc&&Zc(e);var t=e.__c,n=t.__H;n&&(Dt==t?t.__h=[]:(n.
__h.some(Ks),n.__h.some(Sa)),n.__h=[],n.__.some(function(o){o.__N&&(o.__=o.__N),o.u=o.__N=void 0})),Dt=t,su=0},kt.diffed=function(e){Xc&&Xc(e);var t=e.__c;t&&t.__H&&(t.__H.__h.length&&ou(ru.push(t)),t.
__H.__.some(function(n){n.u&&(n.__H=n.u)})),Dt=null},kt.__c=function(e,t){t.some(function(n){try{n.__h.some(Ks),n.__h=n.__h.filter(function(o){return!o.__||Sa(o)})}catch(o){n.__h=[function(){throw o}]}}),
eu&&eu(e,t)},kt.unmount=function(e){tu&&tu(e);var t,n,o=e.__c;o&&o.__H&&(o.__H.__.some(function(s){try{if(s.__P&&s.__c){if(n===void 0){for(n=e.__;n&&(!n.__c||!n.__c.__P);)n=n.__;n=n&&n.__c}s.__P=n,ou(
jr.push(s))}else Ks(s)}catch(r){t=r}}),o.__H=void 0,t&&kt.__e(t,o.__v))};var nu=typeof requestAnimationFrame=="function";function bh(e){var t=function(){clearTimeout(n),nu&&cancelAnimationFrame(o),setTimeout(
e)},n=setTimeout(t,35),o=nu&&requestAnimationFrame(t)}function ou(e){e!=1&&Yc==kt.requestAnimationFrame||((Yc=kt.requestAnimationFrame)||bh)(gh)}function Ks(e){var t=e.__c;typeof t=="function"&&(e.__c=
void 0,t())}function Sa(e){e.__c=e.__()}function Ta(e,t){return!e||e.length!=t.length||t.some(function(n,o){return!xa(n,e[o])})}function iu(e,t){return typeof t=="function"?t(e):t}var uu=new URL("../../api/v1/",import.meta.url),Oa=`pogod ${uu.pathname}`,_h=1e4,Po=new EventTarget,We={name:"",role:"",session:!1,tokens:!1},us="",zn=class extends Error{constructor(t,n,o){super(n),this.
status=t,this.isOwn=!!o?.detail,this.count=o?.count??0}get leavesDoubt(){return!this.isOwn||this.status===504}};function nt(e){return e instanceof zn?e:new zn(0,String(e))}function Ur(){return We.role===
"read"||Be()}function Be(){return We.role==="operate"||We.role==="admin"}function oe(e,t){let o=Object.entries(t).filter(([,s])=>s!==void 0&&s!=="").map(([s,r])=>`${s}=${encodeURIComponent(String(r))}`).
join("&");return o?`${e}?${o}`:e}function se(...e){return e.map(encodeURIComponent).join("/")}function Un(e,t){return Ma("GET",e,{signal:t})}async function $e(e,t,n){let o={body:typeof n=="object"?JSON.
stringify(n):n};try{return await Ma(e,t,o)}catch(s){if(nt(s).status!==419)throw s;return await Vr(),Ma(e,t,o)}}function An(){Po.dispatchEvent(new Event("change"))}async function Ma(e,t,n){if(/\/\.\.?(?:[/?]|$)/.
test(t))throw new zn(400,'A browser cannot ask for the names "." and "..".');let o=new Headers({Accept:"application/json"}),s=Zs();s&&o.set("Authorization",`Bearer ${s}`),e==="GET"?yh(o):(o.set("Conte\
nt-Type","application/json"),We.csrf_token&&o.set("X-CSRF-TOKEN",We.csrf_token));let r=e==="GET"?"":" The change may have been made, or may still be: look before you try again.",a=AbortSignal.any([AbortSignal.
timeout(_h),...n.signal?[n.signal]:[]]),i,c;try{i=await fetch(new URL(t,uu),{...n,method:e,headers:o,signal:a}),c=await i.text()}catch{throw new zn(0,`The node does not answer.${r}`)}let f=wh(c);if(i.
ok&&(f!==void 0||i.status===204))return f;[401,403].includes(i.status)&&t!=="session"&&Po.dispatchEvent(new Event("refused"));let d=f?.message??`The answer (${i.status}) is not one of pogod's.`,m=r&&i.
status>=500?`${String(d).replace(/\.$/,"")}.${r}`:d;throw new zn(i.status,f?.detail??m,f)}function wh(e){try{return JSON.parse(e)}catch{return}}function yh(e){let t=`${cu(16)}-${cu(8)}`;e.set("tracepa\
rent",`00-${t}-00`),e.set("sentry-trace",`${t}-0`)}function cu(e){return Array.from(crypto.getRandomValues(new Uint8Array(e)),t=>t.toString(16).padStart(2,"0")).join("")}var zr="";function Zs(){try{return localStorage.
getItem(Oa)??zr}catch{return zr}}function fu(e){zr="";try{e?localStorage.setItem(Oa,e):localStorage.removeItem(Oa)}catch{zr=e}}async function Vr(){let e=Zs();try{let t=await Un("session");if(Zs()===e)
return We=t}catch(t){let{status:n,message:o}=nt(t);if(n!==401||!e)throw t;Zs()===e&&du(o)}return Vr()}function du(e){fu(""),We={...We,name:"",role:"",session:!1},us=e}async function pu(e){let t=await $e(
"POST","session",e);fu(t.secret),us=""}async function mu(){let e=$e("DELETE","session");du("");try{await e}catch(t){if(nt(t).status===401||Zs())return;us="This browser is signed out. The node has not \
confirmed it, and may still keep the session."}}function A(e,t={}){return oe(`#/${e}`,t)}function He({queue:e,id:t}){return A("job",{queue:e,id:t})}function Pa(){let[,e="",t=""]=/^#\/([^?]*)\??(.*)$/.exec(location.hash)??[];return{view:e,params:Object.
fromEntries(new URLSearchParams(t))}}function ve(e){let{view:t,params:n}=Pa();return A(t,{...n,...e})}function co(e){location.hash=e}function Co(e){location.replace(e)}function $u(){let[e,t]=z(Pa);return It(
()=>{let n=()=>t(Pa());return addEventListener("hashchange",n),n(),()=>removeEventListener("hashchange",n)},[]),e}function Xs(e){let t;return()=>t??=e()}var vh=Xs(()=>new Intl.NumberFormat("en")),kh=Xs(()=>new Intl.NumberFormat("en",{notation:"compact",maximumSignificantDigits:3})),hu=Xs(()=>new Intl.DateTimeFormat(
"en-GB",{day:"numeric",month:"short",hour:"2-digit",minute:"2-digit",second:"2-digit",timeZoneName:"short"})),xh=Xs(()=>new Intl.DateTimeFormat("en-GB",{hour:"2-digit",minute:"2-digit"})),Sh=Xs(()=>new Intl.
DateTimeFormat("en-GB",{weekday:"short",day:"numeric"})),pe="\u2013",M=e=>vh().format(e),Vn=e=>kh().format(e);function ot(e){return e===null?pe:e>0&&e<.01?"<0.01":e>=100?M(Math.round(e)):String(Number(
e.toFixed(e>=10?1:2)))}function D(e,t,n=`${t}s`){return`${M(e)} ${e===1?t:n}`}function Yt(e){let t=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4);return`${ot(e/1024**t)} ${["B","KiB","MiB","GiB",
"TiB"][t]}`}function Eo(e){return e>0&&e<.01?"<1%":`${Math.floor(e*100+1e-9)}%`}function ce(e){return e===null?pe:e<.001?"<1 ms":e<.9995?`${ot(Math.round(e*1e4)/10)} ms`:e<59.95?`${ot(Math.round(e*10)/
10)} s`:ke(Math.round(e))}function ke(e){let t=Math.max(Math.floor(e),0),n=(o,s,r,a)=>{let i=Math.floor(t%o/r);return`${Math.floor(t/o)} ${s}${i&&t<10*o?` ${i} ${a}`:""}`};return t<60?`${t} s`:t<3600?
n(60,"min",1,"s"):t<86400?n(3600,"h",60,"min"):n(86400,"d",3600,"h")}var Ca=0,gu=1/0;function bu(e){let t=Date.parse(e)-Date.now();Math.abs(t-Ca)>3e3&&(Ca=t),gu=Date.now()+1e4}var lt=()=>(Math.min(Date.
now(),gu)+Ca)/1e3,C=e=>Date.parse(e)/1e3,at=e=>ke(lt()-C(e));function Jn(e){let t=lt()-C(e);return Math.abs(t)<1?t>0?"just now":"now":t>0?`${ke(t).split(" ",2).join(" ")} ago`:`in ${ke(t>-60?-t:Math.floor(
-t/60)*60)}`}var Jr=()=>hu().formatToParts().find(({type:e})=>e==="timeZoneName")?.value??"",fe=e=>hu().format(e*1e3),er=e=>xh().format(e*1e3),_u=e=>Sh().format(e*1e3);function Oe(e){let t=/^(?!pogo)[a-z]+[ ,]/.
test(e)?e[0].toUpperCase()+e.slice(1):e;return/[.!?]$/.test(t)||!t?t:`${t}.`}function Nn(e){return e.split(`
`,1)[0].replace(/^Laravel: /,"").replace(/ in \/\S*\/(?=[^/\s]+:(?:\d+|‹…›)$)/," in ")}function fs(e){return Nn(e).replace(/^(?:\w+\\)+(?=\w+(?:: | in |$))/,"")}var xt={ready:"Ready",delayed:"De\
layed",reserved:"Running",failed:"Failed",completed:"Completed"};var Th=1e4,Oh=350,Ea=!1,Aa=0,tr=()=>history.state??{};function Gr(e){history.replaceState({...tr(),...e},"")}function wu(e,t){let n=ie(null),o=ie(t);return Te(()=>(o.current!==t&&(n.current?.contains(
document.activeElement)||n.current?.focus({preventScroll:!0}),scrollTo(0,0)),o.current=t,tr().top===void 0?void 0:Mh(tr())),[e]),n}function Mh({top:e=0,link:t}){let n=new AbortController,o=new ResizeObserver(
a),s=setTimeout(r,Th);function r(){Ea=!1,clearTimeout(s),o.disconnect(),n.abort()}function a(){scrollTo(0,e);let c=[...document.querySelector("main")?.getElementsByTagName("a")??[]].find(({hash:f})=>f===
t);c?.focus({preventScroll:!0}),scrollY>=e-1&&(c||!t)&&r()}Ea=!0;for(let i of["wheel","pointerdown","keydown"])addEventListener(i,r,{signal:n.signal,passive:!0});return o.observe(document.body),r}function Ph({
target:e}){let t=e instanceof Element?e.closest("a"):null;t&&Gr({top:scrollY,link:t.closest("main")?t.hash:void 0})}function Ch(){clearTimeout(Aa),Ea||(Aa=setTimeout(()=>Gr({top:scrollY,link:void 0}),
Oh))}history.scrollRestoration="manual";addEventListener("click",Ph);addEventListener("scroll",Ch,{passive:!0});addEventListener("popstate",()=>clearTimeout(Aa));var ge=2e3,Me=5e3,Je=15e3;function Ra(e,t){let n=new AbortController,o=0;async function s(i){clearTimeout(o),n.abort();let{signal:c}=n=new AbortController,f=i||!document.hidden?await e(c,i):void 0;c.aborted||
(o=setTimeout(s,f??t,!1))}let r=()=>s(!0),a=()=>document.hidden||s(!1);return Po.addEventListener("change",r),document.addEventListener("visibilitychange",a),s(!0),()=>{clearTimeout(o),n.abort(),Po.removeEventListener(
"change",r),document.removeEventListener("visibilitychange",a)}}var Eh=0;function La(e){Te(()=>{let t=n=>document.querySelector("main")?.setAttribute("aria-busy",String((Eh+=n)>0));return t(Number(e)),
()=>t(-Number(e))},[e])}var Ah=8e3,Nh=1e3,Na=new Set;function ds(){let e=Date.now(),t=({pause:s,answeredAt:r=e,waitsSince:a=e})=>e-r>s+Ah&&e-a>Nh,n=[...Na].filter(s=>s.answeredAt&&(s.failure||t(s)));return n.
length===0?void 0:{since:Math.min(...n.map(({answeredAt:s=e})=>s))/1e3,why:n.find(({failure:s})=>s)?.failure??"The node does not answer."}}function B(e,t){let[n,o]=z({});return La(e!==""&&n.path!==e),
Te(()=>{if(!e)return;let s={pause:t};Na.add(s);let r=Ra(async a=>{s.waitsSince??=Date.now();try{let i=await Un(e,a);if(a.aborted)return;[s.answeredAt,s.failure]=[Date.now(),void 0],o({path:e,data:i})}catch(i){
if(a.aborted)return;let c=nt(i);c.isOwn&&c.status===404&&(s.answeredAt=void 0),s.failure=c.message,o(f=>({path:e,data:f.path===e?f.data:void 0,problem:c}))}if(s.waitsSince=void 0,s.answeredAt&&s.failure)
return Math.min(t,ge)},t);return()=>{r(),Na.delete(s)}},[e,t]),e?n:{}}function yu(){let[,e]=z(0);Te(()=>{let t=setInterval(()=>document.hidden||e(n=>n+1),1e3);return()=>clearInterval(t)},[])}var ku=function(e,t,n,o){var s;t[0]=0;for(var r=1;r<t.length;r++){var a=t[r++],i=t[r]?(t[0]|=a?1:2,n[t[r++]]):t[++r];a===3?o[0]=i:a===4?o[1]=Object.assign(o[1]||{},i):a===5?(o[1]=o[1]||{})[t[++r]]=i:a===
6?o[1][t[++r]]+=i+"":a?(s=e.apply(i,ku(e,i,n,["",null])),o.push(s),i[0]?t[0]|=2:(t[r-2]=0,t[r]=s)):o.push(i)}return o},vu=new Map;function xu(e){var t=vu.get(this);return t||(t=new Map,vu.set(this,t)),
(t=ku(this,t.get(e)||(t.set(e,t=(function(n){for(var o,s,r=1,a="",i="",c=[0],f=function(h){r===1&&(h||(a=a.replace(/^\s*\n\s*|\s*\n\s*$/g,"")))?c.push(0,h,a):r===3&&(h||a)?(c.push(3,h,a),r=2):r===2&&a===
"..."&&h?c.push(4,h,0):r===2&&a&&!h?c.push(5,0,!0,a):r>=5&&((a||!h&&r===5)&&(c.push(r,0,a,s),r=6),h&&(c.push(r,h,0,s),r=6)),a=""},d=0;d<n.length;d++){d&&(r===1&&f(),f(d));for(var m=0;m<n[d].length;m++)
o=n[d][m],r===1?o==="<"?(f(),c=[c],r=3):a+=o:r===4?a==="--"&&o===">"?(r=1,a=""):a=o+a[0]:i?o===i?i="":a+=o:o==='"'||o==="'"?i=o:o===">"?(f(),r=1):r&&(o==="="?(r=5,s=a,a=""):o==="/"&&(r<5||n[d][m+1]===
">")?(f(),r===3&&(c=c[0]),r=c,(c=c[0]).push(2,0,r),r=0):o===" "||o==="	"||o===`
`||o==="\r"?(f(),r=2):a+=o),r===3&&a==="!--"&&(r=4,c=c[0])}return f(),c})(e)),t),arguments,[])).length>1?t:t[0]}var l=xu.bind(zc);var Rh={overview:"M1.5 8.5h3l2-5.5 3 10 2-4.5h3",pages:"M2 3h12v10H2zM2 6h12M4.25 4.5h.01",queues:"M2.5 4h11M2.5 8h8M2.5 12h5",jobs:"M2.5 3.5h11v9h-11zM5.5 8l2 2 3-4",names:"M2.5 2.5h5l6 6-5 5-6-6zM5.\
5 5.5h.01",batches:"M8 2l6 3-6 3-6-3zM2 8l6 3 6-3M2 11l6 3 6-3",schedules:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 5v3l2 1.5",locks:"M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 015 0v2M8 9.75v1",workers:"M4 4h8v8H4zM\
6.5 1.5V4M9.5 1.5V4M6.5 12v2.5M9.5 12v2.5M1.5 6.5H4M1.5 9.5H4M12 6.5h2.5M12 9.5h2.5",channels:"M8 8h.01M5.5 5.5a3.5 3.5 0 000 5M10.5 5.5a3.5 3.5 0 010 5M3.4 3.4a6.5 6.5 0 000 9.2M12.6 3.4a6.5 6.5 0 01\
0 9.2",cluster:"M2.5 2.5h11v4.5h-11zM2.5 9h11v4.5h-11zM5 4.75h.01M5 11.25h.01",good:"M8 2a6 6 0 100 12A6 6 0 008 2zM5.5 8.2l1.8 1.8 3.2-3.8",warn:"M8 2.2l6.3 11H1.7zM8 6.5v3M8 11.4h.01",bad:"M8 2a6 6 \
0 100 12A6 6 0 008 2zM8 5v3.5M8 10.8h.01",calm:"M8 2a6 6 0 100 12A6 6 0 008 2zM8 7.5V11M8 5.2h.01",close:"M4.5 4.5l7 7M11.5 4.5l-7 7",delete:"M3 4.5h10M6.5 4.5v-2h3v2M4.5 4.5l.5 9h6l.5-9",theme:"M8 2a\
6 6 0 100 12A6 6 0 008 2zM8 2v12M8 6l3-3M8 9.5l5-5M8 13l5.8-5.8"};function zt({name:e}){return l`<svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d=${Rh[e]} /></svg>`}var Qr=()=>{},Su=()=>{};function Gn(e){Su({content:e})}function Rn(e){Qr(e)}function Tu(){let[e,t]=z(void 0),[n,o]=z(void 0),s=ie(null);[Qr,Su]=[t,o],It(()=>{let i=e&&!e.bad?setTimeout(t,8e3,void 0):0;
return()=>clearTimeout(i)},[e]);let r=()=>s.current?.close();return Te(()=>(n&&s.current?.showModal(),addEventListener("hashchange",r),()=>removeEventListener("hashchange",r)),[n]),l`<dialog ref=${s} aria-labelledby="question" onClose=${()=>s.
current?.open||o(void 0)}>${n?.content(r)}</dialog>
		<div class="messages" role="status">
			${e&&l`<div class="message ${e.bad?"bad":""}">
				<${zt} name=${e.bad?"bad":"good"} />
				<span>${e.text} ${e.href&&l`<a href=${e.href}>Show the job</a>`}</span>
				<button class="plain" aria-label="Dismiss" onClick=${()=>t(void 0)}>
					<${zt} name="close" />
				</button>
			</div>`}
		</div>`}function Ge({verb:e,of:t,act:n,ask:o,style:s,children:r}){let[a,i]=z(!1);if(!Be())return null;async function c(){i(!0);try{Qr(await n())}catch(m){Qr({text:Oe(nt(m).message),bad:!0})}i(!1),An()}
let f=m=>l`<h2 id="question">${o?.[0]}</h2>
		<p>${o?.[1]}</p>
		<div class="actions">
			<button onClick=${m}>${o?.[2]??"Keep it"}</button>
			<button class=${s==="primary"?s:"danger"} onClick=${()=>(m(),c())}>${e}</button>
		</div>`,d=o?()=>Gn(f):c;return l`<button class=${s} aria-label=${t&&`${e} ${t}`} title=${r?e:void 0}
			aria-disabled=${a} onClick=${a?void 0:d}>
		${r??e}
	</button>`}function nr({kind:e,name:t,paused:n,style:o}){return l`<${Ge} verb=${n?"Resume":"Pause"} of=${t} act=${async()=>(await $e("POST",se(e,t,n?"resume":"pause")),{text:n?`Resumed ${t}.`:`Paused\
 ${t}. What runs now will finish.`})} style=${o} />`}var bn,Mu=0;function or(e){let{left:t,top:n}=e.getBoundingClientRect();return{left:t,top:n,inPage:n+scrollY}}function ms(e){return e?matchMedia("(hover: hover)").matches&&e.matches(":hover")||qa(e)>0||
!!e.querySelector(":focus-visible"):!1}function qa(e){return bn&&e?.contains(bn.row)?bn.row.sectionRowIndex+1:0}function Pu(){if(!bn?.row.isConnected||Math.abs(or(bn.row).inPage-bn.spot.inPage)<1)return;
let{style:e}=document.body,t=or(bn.row).inPage-bn.spot.top;t<0?e.paddingTop=`${(parseFloat(e.paddingTop)||0)-t}px`:e.minHeight=`${t+innerHeight}px`,scrollTo(scrollX,Math.max(t,0)),ps(bn.row)}function ps(e){
bn=e?{row:e,spot:or(e)}:void 0,e||(document.body.style.paddingTop="")}function Ou({target:e}){clearTimeout(Mu),ps(e instanceof Element?e.closest("tbody tr"):null)}function Lh({relatedTarget:e,pointerType:t}){
e||(Mu=setTimeout(ps,t==="mouse"?0:3e3))}function Cu(){addEventListener("pointerover",Ou),addEventListener("pointermove",Ou),addEventListener("pointerout",Lh),addEventListener("scroll",()=>ps(bn?.row),
{passive:!0}),addEventListener("keydown",()=>ps()),addEventListener("hashchange",()=>{ps(),document.body.style.minHeight=""})}var Nu=500,Ru=24,qh=4,Eu=new WeakMap,sr={at:-1/0,x:0,y:0,onButton:!1};function Fh(e){let{detail:t,timeStamp:n,clientX:o,clientY:s,target:r}=e;if(t===0)return;let a=t>1||n-sr.at<Nu&&Math.hypot(o-sr.x,s-
sr.y)<Ru,i=r instanceof Element&&!!r.closest("button");a&&(i||sr.onButton)?Lu(e):sr={at:n,x:o,y:s,onButton:i}}function Dh(e){e.repeat&&e.key==="Enter"&&!(e.target instanceof HTMLTextAreaElement)&&Lu(e)}
function Lu(e){e.preventDefault(),e.stopPropagation()}function Au(){Pu();let e=[...document.querySelectorAll("button")].filter(t=>{let n=Eu.get(t),o={...or(t),label:`${t.ariaLabel} ${t.textContent}`};
if(Eu.set(t,o),o.top>innerHeight||o.top<-Ru)return!1;if(n?.label!==o.label)return!0;let s=r=>Math.abs(o[r]-n[r])>qh;return s("left")||s("top")&&s("inPage")});for(let t of e)t.animate({pointerEvents:["\
none","none"]},Nu)}function qu(){Cu(),document.addEventListener("click",Fh,{capture:!0}),document.addEventListener("keydown",Dh,{capture:!0}),new MutationObserver(Au).observe(document.body,{subtree:!0,
childList:!0,characterData:!0}),new ResizeObserver(()=>requestAnimationFrame(Au)).observe(document.body)}function _e({title:e,above:t,badge:n,children:o}){return It(()=>{document.title=`${e} \xB7 ${We.application?.name??"pogod"}`},[e]),l`<header class="heading">
		<div class="title">
			${t&&l`<a class="above" href=${t[1]}>${t[0]}</a>`}
			<div><h1><bdi>${e}</bdi></h1>${n}</div>
		</div>
		<div class="actions">${o}</div>
	</header>`}function L({title:e,aside:t,children:n}){return l`<section class="card">
		${e&&l`<header><h2>${e}</h2><div class="aside">${t}</div></header>`} ${n}
	</section>`}function Ee({label:e,value:t,note:n,href:o,tone:s}){return l`<${o?"a":"div"} class="figure" href=${o}>
		<span class="label">${e}</span>
		<span class="value ${s??""}">${t}</span>
		<span class="note">${n}</span>
	<//>`}function de({tone:e="calm",children:t}){return l`<span class="badge ${e}">${t}</span>`}function le({title:e,children:t}){return l`<div class="empty"><strong>${e}</strong><p>${t}</p></div>`}function V({
tone:e,children:t}){return l`<div class="callout ${e}"><${zt} name=${e} /><div>${t}</div></div>`}function re({of:e}){return e.problem?l`<${V} tone="bad">${Oe(e.problem.message)}<//>`:l`<div class="loading"></div>`}
function ue({at:e}){return e?l`<time datetime=${e} title=${fe(C(e))}>${Jn(e)}</time>`:pe}function st({name:e}){let t=/^[\w\\]+$/.test(e)?e.lastIndexOf("\\")+1:0;return l`<bdi><span class="namespace">${e.
slice(0,t)}</span>${e.slice(t)}</bdi>`}function Fu({tags:e}){return e.map(t=>l`<a class="tag" href=${A("jobs",{tag:t})}>${t}</a>`)}function _n({n:e,href:t,label:n,tone:o}){return e===0?l`<span class="faint">0</span>`:
l`<a class="count ${o??""}" href=${t} aria-label="${M(e)} ${n}">${M(e)}</a>`}function Zt({rows:e}){let t=e.filter(([,n])=>n||n===0);return l`<dl class="facts">${t.map(([n,o])=>l`<dt>${n}</dt><dd>${o}</dd>`)}</dl>`}
function Ao({label:e,children:t}){return l`<pre tabindex="0" role="group" aria-label=${e}>${t}</pre>`}function Ln({label:e,options:t,param:n,value:o}){return l`<div class="choice" role="group" aria-label=${e}>
		${t.map(([s,r])=>l`
			<a href=${ve({[n]:s,from:""})} aria-current=${s===o}>${r}</a>
		`)}
	</div>`}function St({label:e,param:t="match",page:n="from",value:o=""}){let[s,r]=z(o),a=ie(0);It(()=>r(c=>c.trim()===o?c:o),[o]),Te(()=>()=>clearTimeout(a.current),[]);function i({currentTarget:{value:c}}){
r(c),clearTimeout(a.current);let f=Object.fromEntries([n].flat().map(d=>[d,""]));a.current=setTimeout(()=>Co(ve({[t]:c.trim(),...f})),150)}return l`<input type="search" aria-label=${e} placeholder=${e} value=${s} onInput=${i} />`}
function $s(e,t=""){return e.toLowerCase().includes(t.toLowerCase())}function No(e){try{return e(localStorage)??null}catch{return null}}var Da=new URL("icon.svg",import.meta.url).href,Ih=new Map([["pages","pages"],["schedules","schedules"],["locks","locks"],["channels","websockets"]]);function Du({entry:e,overview:t,away:n,onSignOut:o}){
let s=ie(null);Te(()=>{let d=s.current?.querySelector("[aria-current]");s.current?.scrollTo((d?.offsetLeft??0)-100,0)},[e,!t]);let r=t?.troubled_tasks?.total??0,a=[["","Overview"],["pages","Pages",t?.
pages.failing,"failed lately"],["queues","Queues"],["jobs","Jobs",t?.jobs.failed,"failed"],["names","Job classes"],["batches","Batches"],["schedules","Schedules",t&&t.schedules.failing_total+r,"failin\
g"],["locks","Locks"],["workers","Workers"],["channels","Channels"],["cluster","Cluster",t?.nodes.down.length,"down"]],{application:i}=We,c=a.filter(([d,,m])=>d===e||m||Wh(d,t)),f=We.name==="anyone"?t?.
node.mode:We.name;return l`<nav class="navigation" aria-label="Views">
		<a class="brand" href=${A("")}>
			<img src=${Da} alt="" width="24" height="24" />
			<span>${i?.name??"pogod"}</span>
		</a>
		<ul ref=${s}>
			${c.map(([d,m,h,$])=>l`<li>
				<a href=${A(d)} aria-current=${d===e?"page":void 0}>
					<${zt} name=${d||"overview"} />
					${m}
					${!!h&&l`<span class="wrong">${Vn(h)}<span class="unseen"> ${$}</span></span>`}
				</a>
			</li>`)}
		</ul>
		<div class="about">
			<div class="who">
				${t&&l`<p class="live ${n?"bad":"good"}" title="pogod ${t.node.version}">
					${t.node.name}
				</p>`}
				<p>${f}${We.role==="read"&&" \xB7 read only"}</p>
				${i&&/^https?:/.test(i.url)&&l`
					<p><a href=${i.url}>To the application</a></p>
				`}
			</div>
			${We.session&&l`<button class="link" onClick=${o}>Sign out</button>`}
			<${Bh} />
		</div>
	</nav>`}function Wh(e,t){if(e==="batches")return!!We.batches;let n=Ih.get(e);return!n||!!t?.uses[n]}var Fa="pogod theme",Ia=matchMedia("(prefers-color-scheme: dark)");function Iu(e){document.documentElement.
dataset.theme=e??(Ia.matches?"dark":"light"),dispatchEvent(new Event("theme"))}var Wu=()=>Iu(No(e=>e.getItem(Fa)));Ia.addEventListener("change",Wu);Wu();function Bh(){let[,e]=z(""),t=document.documentElement.
dataset.theme==="dark"?"light":"dark";function n(){let o=t==="dark"===Ia.matches;No(s=>o?s.removeItem(Fa):s.setItem(Fa,t)),Iu(t),e(t)}return l`<button class="plain" aria-label="Use ${t} colours" title="Use ${t} colours" onClick=${n}>
		<${zt} name="theme" />
	</button>`}function we({label:e,columns:t,rows:n,id:o,order:s}){let r=t.filter(_=>_!==!1),a=ie(null),i=ie([]),c=n.map(_=>[o(_),_]),f=new Map(c),d=i.current.slice(0,qa(a.current)).filter(([_])=>!f.has(_)),m=new Map(
i.current.map(([_],k)=>[_,k])),h=([_])=>m.get(_)??m.size,$=ms(a.current)?[...c,...d].sort((_,k)=>h(_)-h(k)):c;i.current=$;let y=r.map(_=>l`
		<th scope="col" class=${_.style} aria-sort=${_.order&&_.order===s?"descending":void 0}>
			${_.order?l`<a href=${ve({order:_.order})}>${_.title}</a>`:l`<span>${_.title}</span>`}
		</th>
	`);return l`<table aria-label=${e}>
		<thead>
			<tr>${y}</tr>
		</thead>
		<tbody ref=${a}>
			${$.map(([_,k])=>l`<tr key=${_} class=${f.has(_)?void 0:"left"}>
				${r.map(S=>l`<td class=${S.style}>${S.cell(k)}</td>`)}
			</tr>`)}
		</tbody>
	</table>`}var it=50;function Ct(e){return/^\d{1,9}$/.test(e.from??"")?Number(e.from):0}function Et({from:e,total:t,param:n="from",size:o=it}){if(t<=o&&e===0)return null;let s=Math.min(e+o,t);return l`<footer>
		<span>${M(Math.min(e+1,s))} to ${M(s)} of ${M(t)}</span>
		<div class="actions">
			${e>0&&l`
				<a class="button" href=${ve({[n]:Math.max(e-o,0)||""})}>Previous</a>
			`}
			${s<t&&l`<a class="button" href=${ve({[n]:s})}>Next</a>`}
		</div>
	</footer>`}function Bu({cancelled_at:e,finished_at:t,pending:n,failed:o}){return e?["Cancelled","warn"]:o>0&&n<=o?["Failed","bad"]:t?["Finished","good"]:["Running","accent"]}function Hh({batch:{id:e,name:t,cancelled_at:n,
finished_at:o}}){let s=async()=>(await $e("POST",se("batches",e,"cancel")),{text:"Cancelled the batch."}),r=[`Cancel the batch ${t||e}?`,"Its jobs still start, and can see that it is cancelled."];return!n&&
!o&&l`
		<${Ge} verb="Cancel" of="the batch ${t||e}" style="small" act=${s} ask=${r} />
	`}function Hu({params:e}){let t=B(We.batches?oe("batches",{match:e.match,cursor:e.from}):"",Me),{batches:n,next_cursor:o}=t.data??{},s=[{title:"Batch",cell:a=>l`<div class="with-badge">
				<a class="row" href=${A("jobs",{tag:a.tag})}>${a.name||a.id}</a>
				<${de} tone=${Bu(a)[1]}>${Bu(a)[0]}<//>
			</div>`},{title:"Progress",style:"w11 medium",cell:a=>l`<progress aria-label="Progress" max="100" value=${a.progress}></progress>`},{title:"Completed",style:"number w8",cell:a=>`${M(a.total-a.pending)}\
 of ${M(a.total)}`},{title:"Failed",style:"number w5",cell:a=>l`<${_n} n=${a.failed} tone="bad" label="failed"
				href=${A("jobs",{state:"failed",tag:a.tag})} />`},{title:"Created",style:"number w8 small muted",cell:a=>l`<${ue} at=${a.created_at} />`},Be()&&{title:"Actions",style:"buttons w7 small",cell:a=>l`<${Hh} batch=${a} />`}];
if(!We.batches)return l`<${_e} title="Batches" />
			<${L}>
				<${le} title="Batches belong to Laravel">
					They show at <code>/pogod</code> of an application that has the table <code>job_batches</code>.
				<//>
			<//>`;let r=e.match?"No batch has such a name":"No batches yet";return l`<${_e} title="Batches"><${St} label="Find a batch" value=${e.match} /><//>
		<${L}>
			${!n&&l`<${re} of=${t} />`}
			${n?.length===0&&l`<${le} title=${r}>
				Dispatch one with <code>Bus::batch()</code>, and watch its progress here.
			<//>`}
			${!!n?.length&&l`
				<${we} label="Batches" columns=${s} rows=${n}
					id=${a=>a.id} />
			`}
			${(o||e.from)&&l`<footer>
				<span></span>
				<div class="actions">
					${e.from&&l`<a class="button" href=${ve({from:""})}>Newest</a>`}
					${o&&l`<a class="button" href=${ve({from:o})}>Older</a>`}
				</div>
			</footer>`}
		<//>`}var Qn=e=>e.name||e.id;function hs(){let{data:e}=B("nodes",Je*4);return t=>e?.nodes.find(n=>n.id===t)?.name||t}function ju(){let e=B("nodes",ge),t=e.data?.nodes;return l`<${_e} title="Cluster" />
		${t?l`
			<${jh} nodes=${t} />
			<div class="nodes">${t.map(n=>l`<${Uh} key=${n.id} node=${n} />`)}</div>
		`:l`<${re} of=${e} />`}`}function jh({nodes:e}){let t=e.filter(i=>i.voter),n=e.filter(i=>!i.up).map(Qn),o=t.filter(i=>i.up).length-(Math.floor(t.length/2)+1),s=ds();if(s)return l`<${V} tone="warn">
			<b>Unknown since ${fe(s.since)}.</b> Below is what was known then.
		<//>`;if(e.length===1)return l`<${V} tone="calm">
			<b>One node.</b> With three, any one may fail. To begin, stop this node, and then
			run <code>pogod cluster init</code> with its configuration.
		<//>`;let r=n.length?`${n.join(", ")} ${n.length>1?"are":"is"} down.`:`All ${e.length} nodes are up.`;if(o<0||!e.some(i=>i.leader))return l`<${V} tone="bad">
			<b>${r}</b> There is no leader, and nothing can change until most voting nodes reach each other.
		<//>`;let a=o?`${D(o,n.length?"more voting node":"voting node")} may fail.`:"It stops if a further voting node fails.";return l`<${V} tone=${n.length?"warn":"good"}>
		<b>${r}</b> ${n.length>0&&"The cluster goes on. "}${a}
	<//>`}var Wa=(e,t)=>l`<span class=${e?"bad":""}>${t}</span>`;function zh(e){return e===null?pe:Wa(Math.abs(e)>=1e3,Math.abs(e)<1?"in step":`${ce(Math.abs(e)/1e3)} ${e>0?"ahead":"behind"}`)}function Uh({
node:e}){let{report:t,up:n}=e,o=e.leader?"Leader":e.voter?"Follower":"No vote",s=l`<${de} tone=${n?e.leader?"accent":"calm":"bad"}>${n?o:"Down"}<//>`,r=t?.storage,a=[["Last heard",!n&&l`<${ue} at=${e.
last_heard_at} />`],["Behind by",e.lag?D(e.lag,"change"):"nothing"],["Clock",n&&zh(e.clock_offset_ms)],["Round trip",n&&!e.self&&ce(e.round_trip_ms/1e3)],["Free disk",r&&Wa(r.low_space,Yt(r.disk_free_bytes))],
["Data and log",r&&`${Yt(r.file_bytes)} and ${Yt(r.log_bytes)}`],["A write takes",r&&Wa(r.slow,r.sync_median_ms?ce(r.sync_median_ms/1e3):pe)],["WebSockets",t?.hub&&M(t.hub.connections)],["Up for",t&&at(
t.started_at)],["Version",t?.version],["Address",e.address],["Id",l`<code>${e.id}</code>`]];return l`<${L} title=${l`${Qn(e)} ${s}`} aside=${e.self&&"shows this page"}>
		${t?.notes.map(i=>l`<${V} tone="warn">${Oe(i)}<//>`)}
		${n&&e.error&&l`<${V} tone="warn">${Oe(e.error)}<//>`}
		<${Zt} rows=${a} />
	<//>`}function Vh({effect:e,key:t,app:n,subject:o,node:s}){let r=[`node ${Qn(s)}`,`app ${n}`,o].filter(Boolean).join(" \xB7 ");return l`<p class="remark">${Oe(e)} ${t&&l`Raise <code>${t}</code>.`}</p>
		<p class="muted"><bdi>${r}</bdi></p>`}var Jh=[{title:"What happened",cell:Vh},{title:"Times",style:"number w6",cell:e=>M(e.count)},{title:"Last",style:"w7 small",cell:e=>l`<${ue} at=${e.last_at} />`}];
function zu(){let{data:e}=B("nodes",Me),t=(e?.nodes??[]).flatMap(n=>(n.report?.hub?.limits??[]).map(o=>({...o,node:n}))).sort((n,o)=>Date.parse(o.last_at)-Date.parse(n.last_at));return t.length>0&&l`<${L} title="Limits reached" aside="since each node started">
		<${we} label="Limits reached" columns=${Jh} rows=${t}
			id=${n=>`${n.node.id} ${n.name}`} />
	<//>`}var Gh=[{title:"Channel",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Kind",style:"w7 small muted",cell:({kind:e})=>e},{title:"Users",style:"number w6 small",cell:({users:e})=>e===null?l`<span class="faint">${pe}</span>`:
M(e)},{title:"Subscribers",style:"number w7",cell:({subscribers:e})=>M(e)}];function Uu({params:e}){let t=B("apps",Me),n=t.data?.apps??[],o=n.find(({id:d})=>d===e.app)??n.at(0),s=B(o?oe(se("apps",o.id,
"channels"),{match:e.match,limit:100}):"",Me),{channels:r,total:a=0,unanswered:i=[]}=s.data??{},c=e.match?"No channel has such a name":"No channel has a subscriber",f=o&&l`
		<${L} title=${o.id} aside="${D(o.connections,"connection")} · ${D(o.channels,"channel")}">
			${!r&&l`<${re} of=${s} />`}
			${r?.length===0&&l`<${le} title=${c}>
				A channel shows here while a browser is subscribed to it.
			<//>`}
			${!!r?.length&&l`
				<${we} label="Channels" columns=${Gh} rows=${r}
					id=${d=>d.name} />
				${a>r.length&&l`<footer>
					The largest ${r.length} of ${M(a)}. Find others by their name.
				</footer>`}
			`}
		<//>
	`;return l`<${_e} title="Channels">
			${o&&l`<${St} label="Find a channel" value=${e.match} />`}
			${n.length>1&&l`
				<${Ln} label="App" param="app" value=${o?.id} options=${n.map(({id:d})=>[d,d])} />
			`}
		<//>
		${!t.data&&l`<${re} of=${t} />`}
		${t.data&&!o&&l`<${L}>
			<${le} title="No WebSocket app">
				Add a <code>[[websocket.app]]</code> to pogod.toml and restart the node.
				Browsers can then connect with any Pusher client.
			<//>
		<//>`}
		${i.length>0&&l`<${V} tone="warn">
			The sockets of ${i.join(", ")} are not counted.
		<//>`}
		${o&&l`<${zu} />`}
		${f}`}var Vu=e=>Ju(e,{lenient:!1}),Ha=e=>Ju(e,{lenient:!0});function Ju(e,{lenient:t}){if(!/^(?:[aOCE]:\d+:["{]|s:\d+:")/.test(e))return;let n=new Ba(e,t);try{let o=n.value(0);return n.atEnd()?o:void 0}catch(o){
if(o instanceof SyntaxError)return;throw o}}var Qh=new TextDecoder("utf-8",{ignoreBOM:!0}),Ba=class{#t;#a;#e=0;#l=!1;constructor(t,n){this.#a=n,this.#t=new TextEncoder().encode(t)}atEnd(){return this.#l||
this.#e===this.#t.length}value(t){let n=this.#r(2);if(t>64)throw new SyntaxError("too deep");switch(n){case"N;":return{kind:"literal",text:"null"};case"b:":return{kind:"literal",text:String(this.#o(";")===
"1")};case"i:":case"d:":return{kind:"literal",text:this.#o(";")};case"r:":case"R:":return{kind:"literal",text:`the same as value ${this.#o(";")}`};case"s:":return{kind:"string",text:this.#n('"','";')};case"\
E:":return{kind:"literal",text:this.#n('"','";').replace(":","::")};case"a:":{let o=this.#i(t);return{kind:o.every(([s],r)=>s===String(r))?"list":"object",text:"",members:o}}case"O:":return{kind:"obje\
ct",text:this.#n('"','":'),members:this.#i(t)};case"C:":return{kind:"object",text:this.#n('"','":'),members:[["data",{kind:"string",text:this.#n("{","}")}]]}}throw new SyntaxError("an unknown type")}#i(t){
let n=this.#c();this.#s("{");let o=[],s="\u2026";try{for(;o.length<n;){if(s=this.#u(t+1),o.push([s,this.value(t+1)]),this.#l)return o;s="\u2026"}this.#s("}")}catch(r){if(!this.#a||!(r instanceof SyntaxError))
throw r;this.#l=!0,o.push([s,{kind:"literal",text:"cut off"}])}return o}#u(t){let{text:n}=this.value(t);return n.startsWith("\0")?n.slice(n.lastIndexOf("\0")+1):n}#n(t,n){let o=this.#c();this.#s(t);let s=this.#r(
o);return this.#s(n),s}#c(){let t=this.#o(":");if(!/^\d{1,9}$/.test(t))throw new SyntaxError("no length");return Number(t)}#o(t){let n=this.#r(this.#t.indexOf(t.charCodeAt(0),this.#e)-this.#e);return this.#e++,
n}#s(t){if(this.#r(t.length)!==t)throw new SyntaxError(`no ${t}`)}#r(t){if(t<0||this.#e+t>this.#t.length)throw new SyntaxError("cut off");return Qh.decode(this.#t.subarray(this.#e,this.#e+=t))}};var Gu="passw(?:or)?d|passphrase|(?<![a-z])(?:pass|pwd|otp|pin|cv[cv])(?![a-z])|secret|token|credential|authorization|cookie|signature|(?:api|access|private)[-_ ]?key|card[-_ ]?number",Kh=new RegExp(Gu,
"i"),Yh=new RegExp(`(?:${Gu})[\\w-]{0,32}\\\\*["']?\\s?[=:;]|\\bBearer (?=\\S{16})|://[^/:@\\s]{0,128}:(?=[^/@\\s]{1,256}@)`,"i"),Yr="\u2022\u2022\u2022\u2022\u2022\u2022",lr=e=>Kh.test(e);function Zr(e){
let t=Yh.exec(e);return t?e.slice(0,t.index+t[0].length)+Yr:e}function uo(e){return Qu(e)??Vu(e)??{kind:"string",text:e}}function Xr(e){return Qu(`[${e}]`)?.members?.[0]?.[1]??{kind:"string",text:e}}var ar=e=>/^\{"pogodEncrypted":"[^"]*"\}$/.
test(e);function Kr(e){return e.kind==="string"?uo(e.text):e}function Qu(e){if(!/^\s*[[{]/.test(e))return;function t(n,o,s){return typeof o=="string"?{kind:"string",text:o}:typeof o!="object"||o===null?
{kind:"literal",text:s?.source??String(o)}:{kind:Array.isArray(o)?"list":"object",text:"",members:Object.entries(o)}}try{return JSON.parse(e,t)}catch{return}}function Kn(e,t){return e?.members?.find(([
n])=>n===t)?.[1]}var Ku=/^\{"uuid":.{0,1000}?,"maxTries":(\d+),/;function Yu({payload:e,attempts:t,max_attempts:n=0}){let o=Ku.exec(e)?.[1];return n===Number(o)+1&&t<n?n-1:n}var ja=e=>Ku.test(e);function gs(e){
if(!e.members)return Zr(e.text.slice(0,400)).slice(0,200);let t=e.members.filter(([,n])=>n.text!=="null");return Zu(t,0).slice(0,200)}function Zu(e,t){return e.slice(0,8).map(([o,s])=>lr(o)?`${o}: ${Yr}`:
/^\d+$/.test(o)?rr(Kr(s),t):`${o}: ${rr(Kr(s),t)}`).join(", ")+(e.length>8?", \u2026":"")}function rr(e,t=0){let n=a=>a.slice(a.lastIndexOf("\\")+1);if(!e.members)return Zr(e.text.slice(0,400)).slice(
0,80);let[o,s]=[Kn(e,"class"),Kn(e,"id")];if(e.text.endsWith("\\ModelIdentifier")&&o&&s)return`${n(o.text)} ${rr(s,t)}`;if(e.text)return n(e.text);let r=t<2?Zu(e.members,t+1):"\u2026";return e.kind===
"list"?`[${r}]`:`{${r}}`}var Zh=10*365*86400;function ir({awaits:e,due_at:t,pushed_at:n}){return!!e&&e.kind!=="sleep"&&!!t&&C(t)-C(n)>=Zh}function cr(e){return e.filter(t=>!t.ended_at||Xt(t)?!1:t.children?t.children.completed===
t.children.total:t.kind!=="signal"||t.timed_out)}var Xh=new Map([["step",/^(.*): try (\d+) of job \d+-\d+ failed$/s],["sleep",/^(.*): back-off (\d+) of job \d+-\d+$/s]]);function Xt({kind:e,name:t}){let n=Xh.
get(e)?.exec(t);return n?{step:n[1],number:Number(n[2])}:void 0}function Xu(e){let n=e.slice(0,5).map(({name:o})=>`\u201C${o}\u201D`);return e.length>5&&n.push(`${M(e.length-5)} more`),new Intl.ListFormat(
"en-GB").format(n)}var wn=e=>e.ended_at??e.started_at??"";function ef(e,t){let n=Array.from({length:t.length+1},()=>[]);for(let o of[...e].sort((s,r)=>C(wn(s))-C(wn(r)))){let s=C(wn(o)),r=t.findIndex(
a=>o.ended_at?a>=s:a>s);n[r<0?t.length:r].push(o)}return n}var tf=/(?<!\/views|\/lang)\/(?:vendor|pogod-packages|share\/php|share\/pogod)\/|^phar:/,eg="var/cache/",tg=/^(?!phar:)(.*)(?<!\/views|\/lang)\/(?:vendor|pogod-packages|var\/cache)\//,el=e=>/^[A-Z]:\\/.
test(e)?e.replaceAll("\\","/"):e;function of(e){let t=c=>c.map(({file:f})=>el(f)).filter(Boolean),n=e.flat().flatMap(ng),o=c=>n.some(f=>c.startsWith(f)),s=e.flatMap(c=>c.filter(({within:f},d)=>f||d===
0)),r=t(s).filter(c=>!tf.test(c)&&!o(c)),a=og(t(e.flat()))??sg(r.filter(c=>c.includes("/"))),i=c=>a&&c.startsWith(`${a}/`)?c.slice(a.length+1):void 0;return{root:a,isOwn(c){let f=el(c),d=i(f);return d?
!tf.test(`/${d}`)&&!d.startsWith(eg)&&!o(f):r.includes(f)},shorten:c=>(i(el(c))??c).replace(/^.*\/share\/php\//,"")}}function ng({file:e,within:t}){let n=/^Pogod\\(?:Laravel\\|Symfony\\)?([\w\\]+)(?:->|::)/.
exec(t)?.[1],o=`/src/${n?.replaceAll("\\","/")}.php`,s=el(e);return n&&s.endsWith(o)?[`${s.slice(0,-o.length)}/src/`]:[]}function og(e){let t=new Map;for(let n of e){let o=tg.exec(n)?.[1];o&&t.set(o,(t.
get(o)??0)+1)}return[...t].sort((n,o)=>o[1]-n[1])[0]?.[0]}function sg(e){let t=e.map(c=>/^.*\/releases\/[^/]+(?=\/)/.exec(c)?.[0]).find(Boolean);if(t)return t;let[n=[],...o]=e.map(c=>c.split("/").slice(
0,-1)),s=n.findIndex((c,f)=>o.some(d=>d[f]!==c)),r=s<0?n:n.slice(0,s),a=r.findLastIndex((c,f)=>f>1&&nf(c)),i=[n,...o].some(c=>nf(c[r.length]));return(a<0||i?r:r.slice(0,a)).join("/")}var nf=e=>e==="ap\
p"||e==="src";var Ua=String.raw`[\w\\\u0080-\uffff]+`,rg=/@anonymous[^\n]*?:\d+\$[\da-f]+/g,tl="laravel-serializable-closure://",lg=String.raw`(?:/|[A-Z]:\\|phar://)(?=[^\n]*(?:\.php\b|\.phtml|/artisan:|/console:))[^\n]*`,
rf=new RegExp(String.raw`^(.*)(?: in |\n)(${lg}|${tl}.*):(\d+)$`,"s"),ag=new RegExp(`^(${Ua}(?:@anonymous)?)(?:: (.*))?$`,"s"),lf=`

Next `,ig=new RegExp(`${lf}(?=${Ua})`),af=/^(?:\w+\\|\w*(?:Exception|Error)(?:@anonymous|:| in ))/;function cf(e){let t=e.replace(rg,"@anonymous"),[n="",o]=/^Laravel: (?:(.*?)\nCaused by these, from the first on:\n)?/s.
exec(t)??[],s=cg(t.slice(n.length).trimEnd()).reverse().flatMap(ug),r=o&&za(o);if(r&&r.name!==s[0].name&&s.unshift({...r,cut:!0}),!s.some(({frames:f})=>f.length>0))return;let{root:a,isOwn:i,shorten:c}=of(
s.map(({frames:f})=>f));return{root:a,chain:s.map(({message:f,frames:d,...m})=>({...m,message:a?f.replaceAll(` in ${a}/`," in "):f,frames:d.map((h,$)=>({...h,file:c(h.file),own:i(h.file)&&($===0||h.within!==
"{main}")}))}))}}function cg(e){let t=[],n=!0;for(let o of e.split(ig))(n||af.test(o))&&t.push([]),t[t.length-1].push(o),n=/\nStack trace:|:\d+\n#0 |\.php:\d+$/.test(o)||rf.test(o);return t.map(o=>o.join(
lf))}function ug(e){let t=e.search(/\nStack trace:(?=\n|$)|(?<=:\d+)\n#0 /),n=t<0?e:e.slice(0,t),[,...o]=e.slice(n.length).split(/\n#\d+ /),s=n.replace(/(?<=:\d+)\n(?:S[a-z ]*|#\d*|\n[Next]*)(?:\.\.\.)?$/,
"").split(`
Caused by `),[r,...a]=s.map(za);if(r.frames.length===0&&!o.some(c=>/\.php\(\d+\): /.test(c)))return[{...za(n),cut:o.length>0}];let{frames:i}=r;for(let c of o){let f=i.at(-1)??{file:"",line:0,within:""};
if(c.startsWith("{main}"))return f.within||="{main}",[{...r,frames:i.map(sf)},...a];let d=/^(?:\[internal function\]|(.+?)\((\d+)\)): (.*)$/s.exec(c);if(!d)break;let m={file:d[1]??"",line:Number(d[2]??
0),within:""},h=i.length===1&&m.file===f.file&&m.line===f.line;f.within=fg(d[3]),h?Object.assign(f,m):i.push(m)}return[{...r,frames:i.map(sf),cut:o.length>0},...a]}function za(e){let t=rf.exec(e),n=t?.[2].
includes("...")&&!t[2].startsWith(tl),[,o=e,s,r]=!n&&t||[],[,a="",i=a?"":o]=ag.exec(o)??[];return{name:a,message:i,frames:s?[{file:s,line:Number(r),within:""}]:[],cut:!1}}function fg(e){let t=/^(.*?(?:->|::))?[\w\\]*\{closure/.
exec(e.split(/\((?!\))/,1)[0]);return t?`${t[1]??""}{closure}`:e.includes("(")?`${e.split("(",1)[0]}()`:""}function sf(e){if(!e.file.startsWith(tl))return e;let t=e.line-1,n=e.file.slice(tl.length).split(
`
`)[t-1]??"";return{file:"queued closure",line:t,within:n.trim()}}var uf=({chain:e})=>e.flatMap(({frames:t})=>t).find(({own:t})=>t);function ff(e){let t=[];for(let[n,o]of e.entries())n>0&&!o.own&&!e[n-
1].own?t[t.length-1].push(o):t.push([o]);return t}var dg=new RegExp(String.raw`^(?:(?:PHP )?Fatal error: +Uncaught |Next )?`+String.raw`(?=${Ua}(?:@anonymous.*?)?(?::(?: .*)?$| in )`+String.raw`(?:(?!\nStack trace:)[^])*(?<=:\d+)\nStack trace:\n#0 )`,
"gm");function df(e){let t=[...e.matchAll(dg)],n=e.indexOf(`
Stack trace:
#0 `,t[0]?.index),o=t.filter(({index:i})=>i<n),s=o.find(([i])=>i),r=o.findLast(({index:i})=>i<(s?.index??n)&&af.test(e.slice(i))),a=s&&s[0]!=="Next "?s:r??s??o.at(-1);return a?{output:e.slice(0,a.index),
exception:e.slice(a.index+a[0].length)}:{output:e,exception:""}}function mf(e){let t=Yu(e),n=t&&!ja(e.payload)?e.uncounted_attempts??0:0;return{spent:e.attempts-n,most:t,uncounted:n}}function nl(e){let{spent:t,most:n,uncounted:o}=mf(e);return n?o?`${t} of ${n}, an\
d ${o} that ${o===1?"does":"do"} not count`:`${t} of ${n}`:`${t}`}function $f(e){let{spent:t,most:n,uncounted:o}=mf(e);return n?o?`${t}/${n} +${o}`:`${t}/${n}`:`${t}`}function hf({payload:e,backoff:t,
max_attempts:n}){let o=t??[];return ja(e)&&o.length+1===n&&o.at(-1)===0?o.slice(0,-1):o}function gf({ended_at:e},t){let n=t.find(o=>o.started_at===e);return n?n.kind==="sleep"?"Went to sleep":"Began t\
o wait":"Postponed"}function bf({ended_at:e},t){return cr(t).filter(o=>o.kind==="step"||o.kind==="children").findLast(o=>!!o.ended_at&&C(o.ended_at)<=C(e))}var pg=new Map([["acked",["succeeded","good"]],
["failed",["failed","bad"]],["error",["threw an error","bad"]],["timed_out",["timed out","bad"]],["crashed",["crashed its process","bad"]],["released",["was released","warn"]],["unsettled",["ended wit\
hout completing the job","warn"]],["interrupted",["was interrupted","warn"]],["stopped",["was stopped","warn"]]]),bs=({outcome:e})=>pg.get(e)??[e,"calm"];function ol({history:e,reason:t,output:n}){let o=e.
at(-1);if(!o)return[];let s=!!o.reason&&t.startsWith(o.reason.slice(0,200));return e.with(-1,{...o,reason:s?t:o.reason,output:n||o.output})}function sl(e,t,n=0){let o=e[t-1],s=o?o.attempt-+(o.outcome===
"postponed"):0;return Math.max(0,(e[t]?e[t].attempt-1:n)-s)}var pf=e=>e.includes(`
Stack trace:`);function _s(e){let{outcome:t,reason:n}=e,{output:o,exception:s}=df(e.output),r=/ in (?!.* in ).*:\d+$/.exec(n)?.[0],a=n?!!r&&s.includes(`${r}
Stack trace:`):t==="released",i=s&&a&&!pf(n)?{reason:s,output:o}:{reason:n},c=t==="released"&&pf(i.reason);return{...e,...i,outcome:c?"error":t,kept:n}}function _f({history:e}){let t=e.at(-1);return t?
t.outcome==="postponed"?"Postponed until":`Backs off after attempt ${t.attempt}, until`:"Scheduled for"}function Ut({title:e,at:t,tone:n="calm",children:o}){return l`<li class="event-${n}">
		<header>
			<h3>${e}</h3>
			${t&&l`<span class="muted">${fe(C(t))} · <${ue} at=${t} /></span>`}
		</header>
		${o}
	</li>`}function rl({origin:e}){if(!e)return null;let{kind:t,name:n}=e;return t==="job"?l`by the job <a href=${He(e)}>${n?l`<${st} name=${n} />`:e.id}</a>`:t==="schedule"?l`by the schedule <a href=${A(
"schedule",{name:n})}>${n}</a>`:t==="api"&&!n?"through the API":l`${t==="api"?"through the API, by":`by the ${t}`} <code>${n}</code>`}function ll(e){let{data:t}=B(e?"jobs?state=reserved&limit=100":"",ge);return({id:n})=>t?.jobs.find(o=>o.id===n)?.progress}function qn({of:e,running:t}){if(!e)return null;let{done:n,total:o,message:s}=e,
r=s&&l` · <bdi>${s}</bdi>`;if(o===void 0)return l`<div class="progress">
			${t&&l`<progress key="open" aria-label="Progress"></progress>`}
			<p><b>${ot(n)}</b> done${r}</p>
		</div>`;let a=n>=o?1:n/o;return l`<div class="progress ${t?"":"resting"}">
		<progress aria-label="Progress" value=${String(a)}></progress>
		<p><b>${Eo(a)}</b> · ${ot(n)} of ${ot(o)}${r}</p>
	</div>`}var Ro=(e="")=>/^remote\/(.+)$/s.exec(e)?.[1],ws=(e="")=>e.startsWith("offer/"),al=(e="")=>/^(.{0,63}?\/work-[\da-f]{8}(?:-\d+s)?)\/\d+(?::|$)/s.exec(e)?.[1],wf="hears of it only at its next step or c\
all of touch(), and may finish its job first.",yf=`A remote worker without a supervisor ${wf}`;function Va(e){return al(e)?"Its supervisor kills its process, unless the job ends first.":`A remote work\
er ${wf}`}function il({job:{queue:e,id:t},worker:n,inRow:o}){let s=async()=>(await $e("POST",se("queues",e,"jobs",t,"free"),{worker:n}),{text:"Freed the job."}),r=al(n)?"A worker that still lives is e\
nded only when its supervisor hears of this":"A worker that still lives is not stopped",a=l`Do this only if <b><bdi>${n}</bdi></b> has vanished. The attempt ends, and another
		worker can take the job. ${r}, so the job may run twice. Laravel counts
		the try, so it fails a job that has no try left.`;return l`<${Ge} verb="Free job" of=${o?t:void 0} style=${o?"small":""} act=${s}
		ask=${[`Free job ${t}?`,a,"Cancel"]} />`}function Fn({text:e,line:t,open:n}){let o=Ve(()=>cf(e),[e]);if(!o)return l`<${mg} text=${e} line=${t} open=${n} />`;let[s,...r]=o.chain;return l`<div class="trace">
		<p class="why"><${vf} of=${s} /></p>
		<${$g} trace=${o} line=${t} />
		${s.frames.length>1&&l`<details open=${n}>
			<summary>Stack trace</summary>
			<${kf} of=${s} />
		</details>`}
		${r.map(a=>l`<details class="cause">
			<summary>Caused by <${vf} of=${a} /></summary>
			<${kf} of=${a} />
		</details>`)}
		<${Tf} title="Original text" text=${e}>
			${o.root&&l`<span>The paths above are relative to <bdi>${o.root}</bdi>.</span>`}
		<//>
	</div>`}function mg({text:e,line:t,open:n}){let[o,...s]=e.replace(/^Laravel: /,"").trimEnd().split(`
`);return e&&l`<div class="trace">
		<p class="why">${o}</p>
		${t&&l`<${xf} line=${t} />`}
		${s.length>0&&l`<${Tf} title="Whole text" text=${e} open=${n} />`}
	</div>`}function vf({of:{name:e,message:t}}){return l`${e&&l`<b><${st} name=${e} /></b>`}${e&&t&&": "}<bdi>${t}</bdi>`}function xf({line:e}){return l`<p class="culprit">
		<span class="muted">In your code</span> <bdi class="file">${Sf(e)}</bdi>
	</p>`}var Sf=e=>e.split(/(?<=\/)/).map(t=>l`${t}<wbr />`);function $g({trace:e,line:t}){let n=uf(e);if(n)return l`<p class="culprit"><span class="muted">In your code</span> <${Ja} of=${n} /></p>`;if(t)
return l`<${xf} line=${t} />`;let o=e.chain.find(({frames:r})=>r.length>0),s=e.chain.some(({cut:r})=>r);return l`<p class="culprit foreign">
		<span class="muted">In vendor code${s&&". The trace was cut off before your code."}</span>
		${" "}<${Ja} of=${o?.frames[0]} />
	</p>`}function Ja({of:{file:e,line:t,within:n}}){let o=e?Sf(`${e}:${t}`):"PHP itself";return l`<bdi class="file">${o}</bdi>
		${" "}<bdi class="within">${n}</bdi>`}function kf({of:{frames:e,cut:t}}){let n=o=>l`<li class=${o.own?"frame own":"frame"}><${Ja} of=${o} /></li>`;return l`<ol class="calls">
		${ff(e).map(o=>o[0].own||e.length===1?n(o[0]):l`<li><details>
			<summary>${D(o.length,"vendor frame")}</summary>
			<ol>${o.map(n)}</ol>
		</details></li>`)}
		${t&&l`<li class="muted">The outer frames were not kept.</li>`}
	</ol>`}function Tf({title:e,text:t,open:n,children:o}){let s=ie(null);async function r(){try{await navigator.clipboard.writeText(t),Rn({text:"Copied the text."})}catch{getSelection()?.selectAllChildren(
s.current?.querySelector("pre")),Rn({text:"The text is selected. Copy it with your browser."})}}return l`<details class="original" ref=${s} open=${n}>
		<summary>${e}</summary>
		<${Ao} label=${e}>${t}<//>
		<p class="muted"><button class="small" onClick=${r}>Copy the text</button> ${o}</p>
	</details>`}function ys({text:e,open:t}){let n=e.replace(/\x1b\[[\d;]*m/g,"").trimEnd();return n&&l`<details open=${t}>
		<summary>Output</summary>
		<${Ao} label="Output">${n}<//>
	</details>`}var Of=new Map([["pause",{label:"Paused",cause:"the end of the pause"}],["name_pause",{label:"Paused",cause:"the end of its class's pause"}],["predecessor",{label:"Waiting",cause:"the end of the job b\
efore it"}],["hold",{label:"Held",cause:"the end of the queue's hold"}],["concurrency",{label:"Concurrency",cause:"the queue's concurrency limit"}],["rate",{label:"Rate",cause:"the queue's rate limit"}],
["group_hold",{label:"Group held",cause:"the end of the group's hold"}],["group_concurrency",{label:"Group concurrency",cause:"the group's concurrency limit"}],["group_rate",{label:"Group rate",cause:"\
the group's rate limit"}]]),ur=e=>Of.get(e)?.label??e,cl=e=>/concurrency|rate/.test(e)?`${ur(e)} limit`:ur(e),vs=e=>Of.get(e)?.cause??(e||"a free process");var Mf=({queue:e,predecessor:t=""})=>l`<a href=${He({queue:e,id:t})}>${t}</a>`;function Pf({job:e}){return e.waits_for!=="predecessor"?`Waits for ${vs(e.waits_for)}`:l`Waits for the end of job ${Mf(e)}`}
function Cf({job:e}){return e.waits_for==="name_pause"?l`<${V} tone="warn">
			Its class is paused in <a href=${A("queue",{name:e.queue})}>${e.queue}</a>.
			It keeps its place, and spends no attempt.
		<//>`:e.predecessor&&l`<${V} tone="calm">
		It starts only after job ${Mf(e)}, which had its unique key.
	<//>`}function ks({total:e,completed:t,failed:n,cancelled:o}){let s=[`${M(t)} of ${M(e)}`];return n&&s.push(`${M(n)} failed`),o&&s.push(`${M(o)} cancelled`),s.join(", ")}var Lo=(e,t)=>D(e,`${t} child`,`${t}\
 children`),fr=(e,t)=>e.reduce((n,o)=>n+(o.children?.[t]??0),0),dr=({steps:e=[]})=>fr(e,"failed")+fr(e,"cancelled"),Ef=({steps:e,children:t})=>e?fr(e,"open"):t?.open??0,Af=e=>e.state==="failed"?0:Ef(e);
function Nf(e){return e.steps?dr(e)?`It runs ${Lo(dr(e),fr(e.steps,"cancelled")?"failed or cancelled":"failed")} again, and keeps the results of ${Lo(fr(e.steps,"completed"),"completed")}.`:"":"If it \
has children, only the failed and the cancelled ones run again."}function Rf(e){let t=Ef(e);if(e.state==="failed")return t?`It leaves ${Lo(t,"unfinished")} to go on.`:"";let n=!e.steps&&!e.children&&!!e.
step_count;return[t>0&&`It cancels ${Lo(t,"unfinished")}, and any unfinished descendants.`,!t&&dr(e)>0&&"If it has unfinished descendants, they are cancelled.",n&&"If it has unfinished children, they \
are cancelled.",e.parent&&"Its parent counts it as cancelled."].filter(Boolean).join(" ")}var Lf=100,hg=600;function qo({value:e,depth:t=0}){let[n,o]=z(Lf),{members:s}=e;if(!s)return l`<${qf} value=${e} />`;let r=t<4&&s.length<=24,a=e.text.endsWith("\\Messenger\\Envelope")?"stamps":void 0,
i=()=>o(n+10*Lf);return l`<ul>
		${s.slice(0,n).map(([c,f])=>l`
			<${gg} name=${c} value=${f} depth=${t} open=${r&&c!==a} />
		`)}
		${s.length>n&&l`<li>
			<button class="link" onClick=${i}>${M(s.length-n)} more</button>
		</li>`}
		${s.length===0&&l`<li class="muted">empty</li>`}
	</ul>`}function gg({name:e,value:t,depth:n,open:o}){let s=Ve(()=>Kr(t),[t]),[r,a]=z(o&&(n<2||(s.members?.length??0)<=8)),[i,c]=z(!1),f=l`<bdi class="name">${e}</bdi>`;if(lr(e)&&!i&&s.text!=="null")return l`<li>
			${f} ${Yr} <button class="link" aria-label="Show ${e}" onClick=${()=>c(!0)}>Show</button>
		</li>`;if(!s.members)return l`<li>${f} <${qf} value=${s} revealed=${i} /></li>`;let d=D(s.members.length,s.kind==="list"?"item":"key");return s.members.length===0?l`<li>${f} <span class="muted">${s.
text||"empty"}</span></li>`:l`<li>
		<details open=${r} onToggle=${h=>a(h.currentTarget.open)}>
			<summary>${f} <span class="muted">${s.text||d}</span></summary>
			${r&&l`<${qo} value=${s} depth=${n+1} />`}
		</details>
	</li>`}function qf({value:{kind:e,text:t},revealed:n=!1}){let[o,s]=z(!1),r=t.slice(0,hg),a=o?t:n?r:Zr(r);return l`<bdi class=${e}>${a||'""'}</bdi>
		${a!==t&&l`${" "}<button class="link" onClick=${()=>s(!0)}>Show all</button>`}`}var pr=5,bg=100,_g=4096;function At({name:e}){return l`<bdi class="step-name">${e}</bdi>`}function mr({awaits:{kind:e,name:t}}){let n=Xt({kind:e,name:t});return n?l`Waits for try ${n.number+1} of <${At} name=${n.
step} />`:e==="children"?l`Waits for the children of <${At} name=${t} />`:l`${e==="sleep"?"Sleeps at":"Waits for the signal"} <${At} name=${t} />`}function Ga({job:e}){return!e.due_at||ir(e)?"without \
a time-out":l`until ${fe(C(e.due_at))} (<${ue} at=${e.due_at} />)`}function Qa({name:e,counts:t}){return l`<p><a href=${ve({step:e,state:"",from:""})}>${ks(t)}</a></p>`}function Ff({steps:e}){let[t,n]=z(
!1),o=a=>a.map(i=>l`<${wg} key="${i.kind} ${i.name}" step=${i} />`),s=e.length>3*pr,r=e.slice(pr);return l`${o(e.slice(0,pr))}
		${s&&l`<li class="fold">
			<button class="link" aria-expanded=${t} onClick=${()=>n(!t)}>
				${t?"Hide":"Show"} ${D(r.length-pr,"more step")}
			</button>
		</li>`}
		${o(s&&!t?r.slice(-pr):r)}`}function wg({step:e}){let[t,n]=yg(e),o=Xt(e),s=l`<span class="muted">${t}</span> <${At} name=${o?.step??e.name} />`,r=o?kg:Ka;return l`<${Ut} title=${s} at=${wn(e)} tone="${n} step">
		<p class="muted">${vg(e)}${e.sent_by&&l`, sent <${rl} origin=${e.sent_by} />`}</p>
		${e.result&&e.result!=="null"&&l`<${r} step=${e} text=${e.result} />`}
		${e.children&&l`<${Qa} name=${e.name} counts=${e.children} />`}
		${e.pushed_count>0&&l`<${xg} step=${e} />`}
	<//>`}function yg({kind:e,name:t,children:n,ended_at:o,timed_out:s}){let r=Xt({kind:e,name:t});return r?e==="step"?[`Failed try ${r.number} of`,"bad"]:["Back-off of","calm"]:n?.failed||n?.cancelled?[
"Children of","bad"]:n?["Children of",n.open?"accent":"good"]:e==="step"?["Step","good"]:e==="sleep"?["Sleep",o?"calm":"warn"]:o&&!s?["Signal","accent"]:["No signal","warn"]}function vg({kind:e,started_at:t,
ended_at:n,until:o,timed_out:s}){if(e==="step"||e==="children"&&!n)return"";if(!t)return"came before any wait for it";if(!n)return"was cut off, because the job expired";let r=ce(C(n)-C(t));if(e==="chi\
ldren")return`${s?"timed out":"ended"} after ${r}`;let a=!o||C(n)<C(o)?", ended early by hand":"";return e==="sleep"?`slept for ${r}${a}`:s?`timed out after ${r}${a}`:`came after a wait of ${r}`}function kg({
text:e}){return ar(e)?l`<p class="result muted">Error encrypted</p>`:l`<p class="why">${e.startsWith('"')?JSON.parse(e):e}</p>`}function Ka({step:{kind:e,name:t},text:n}){let[o,s]=z(!1),r=e==="signal"?
"Value":"Result",a=n.length>_g||lr(t),i=Ve(()=>a&&!o?void 0:Xr(n),[n,a&&!o]),c=Ve(()=>a||!i?.members?Yt(new Blob([n]).size):gs(i)||"empty",[n,a]);return ar(n)?l`<p class="result muted">${r} encrypted</p>`:
i&&!a&&!i.members&&n.length<=bg?l`<p class="result">
			<span class="muted">${r} </span><span class="tree"><${qo} value=${i} /></span>
		</p>`:l`<details class="result" onToggle=${d=>s(d.currentTarget.open)}>
		<summary>${r} <bdi>${c}</bdi></summary>
		${o&&l`<div class="tree" tabindex="0" role="group" aria-label="${r} of ${t}">
			<${qo} value=${i} />
		</div>`}
	</details>`}function xg({step:{pushed:e,pushed_count:t}}){return l`<p class="pushed muted">
		<span>Pushed </span>
		${e.map(n=>l`<a class="tag" href=${He(n)}>
			<bdi>${n.queue}</bdi> <span class="muted">${n.id}</span>
			${n.duplicate&&l`<span> had the key, so no job was pushed</span>`}
		</a>`)}
		${t>e.length&&l`<span> and ${M(t-e.length)} more</span>`}
	</p>`}var Sg=/^Laravel: Illuminate\\Queue\\MaxAttemptsExceededException:/;function Df({job:e}){let t=ol(e).map(_s),n=t.at(-1),o=n?.kept===e.reason,s=Sg.test(e.reason)||!o?t.at(o?-2:-1):void 0,r=o&&n.failed_step,
a=s?.reason&&l`<p class="muted">Attempt ${s.attempt} ${bs(s)[0]}:</p>
		<${Fn} text=${s.reason} line=${s.own_line} />`,i=l`<${Fn} text=${(o?n.reason:e.reason)||"No reason was given"}
		open=${!a} />`,c=r&&l`<span>in the step <${At} name=${r} /></span>`;return l`<${L} title="Why it failed" aside=${c}>
		<div class="failure">${a} ${a&&l`<p class="muted">Then the job failed:</p>`} ${i}</div>
	<//>`}var[Tg,Bf]=[.25,1];function ul(e,t=[],n=[]){let o=[...new Set([...e,...t,...n].flatMap(({from:k,to:S})=>[k,S]))];o.sort((k,S)=>k-S);let s=o.slice(1).map((k,S)=>({from:o[S],to:k})),r=s.map(({from:k,to:S})=>S-
k),[a,i]=[Wf(o,e),Wf(o,n)],c=Math.max(If(r.filter((k,S)=>a[S])),.001),f=r.filter((k,S)=>!a[S]&&!i[S]),m=e.length+n.length===0||If(f)<=c*Bf?1/0:Og(f,c),h=r.map((k,S)=>a[S]?k:Math.min(k,i[S]?c:m)),$=new Map(
[[o[0],{room:0,lost:0}]]),[y,_]=[0,0];for(let[k,{to:S}]of s.entries())y+=h[k],_+=r[k]-h[k],$.set(S,{room:y,lost:_});return{from:o[0],to:o[o.length-1],shortened:s.filter((k,S)=>h[S]<r[S]),place({from:k,
to:S}){let[x,E]=[k,S].map(j=>$.get(j)??{room:0,lost:0}),T=y||1;return{left:x.room/T,width:(E.room-x.room)/T,shortened:E.lost>x.lost}}}}var If=e=>e.reduce((t,n)=>t+n,0);function Wf(e,t){let n=new Map;for(let{
from:s,to:r}of t)n.set(s,(n.get(s)??0)+1),n.set(r,(n.get(r)??0)-1);let o=0;return e.map(s=>(o+=n.get(s)??0)>0)}function Og(e,t){let n=t*Bf;for(let[o,s]of e.toSorted((r,a)=>r-a).entries()){let r=Math.min(
n/(e.length-o),t*Tg);if(s>r)return r;n-=s}return 1/0}var Fo=({kind:e})=>e!=="sleep"&&e!=="signal"&&e!=="backoff",un=({from:e,to:t})=>Math.round((t-e)*1e3)/1e3;function Hf(e,t){let{steps:n=[],trail:o=[],history:s}=e,r=Math.min(...n.map($=>C($.started_at??
wn($)))),a=[...o.flatMap($=>$.history).filter($=>C($.ended_at)>=r),...s];if(n.length===0&&!a.some($=>$.failed_step))return[];let i=a.map($=>({from:C($.started_at),to:C($.ended_at)})),c=e.state==="rese\
rved"&&e.reserved_at?C(e.reserved_at):void 0;c&&i.push({from:c,to:1/0});let f=[...o,e].map(({pushed_at:$})=>C($)),d=Pg(n,i,f,e.ended_at?C(e.ended_at):t),m=($,y)=>({from:Math.max($,...d.filter(_=>Fo(_)&&
_.to<=y).map(_=>_.to)),to:y}),h=a.filter(Mg).map($=>({...m(C($.started_at),C($.ended_at)),key:`broken ${$.attempt} ${$.ended_at}`,kind:"broken",name:$.failed_step??"",failed:!0,attempt:$}));if(c){let{
from:$}=m(c,1/0);h.push({key:"running",kind:"running",name:"",from:$,to:Math.max($,t),open:!0})}return[...d.map($=>({...$,open:$.open&&!e.ended_at})),...h].map($=>({...$,to:Math.max($.from,$.to)})).sort(
($,y)=>$.from-y.from)}function Mg({outcome:e,failed_step:t,reason:n}){return e==="released"?!!(t||n):e!=="acked"&&e!=="postponed"}function Pg(e,t,n,o){let s=[],r;for(let a of[...e].sort((i,c)=>C(wn(i))-
C(wn(c)))){let i=Xt(a),c=i&&a.kind==="sleep"?"backoff":a.kind,f=C(a.started_at??wn(a)),d=a.ended_at?C(a.ended_at):Math.max(o,f),m=c==="step"?!!i:!!(a.children?.failed||a.children?.cancelled),h={...c===
"step"?Cg(a,r,t,n):{from:f},key:`${a.kind} ${a.name}`,kind:c,name:i?.step??a.name,to:d,open:!a.ended_at,failed:m,step:a};s.push(h),(c!=="signal"||a.started_at)&&(r=h)}return s}function Cg(e,t,n,o){let s=C(
wn(e)),r=t&&t.to<=s?t.to:-1/0,a=n.find(({from:d,to:m})=>d<=s&&s<=m);if(a)return{from:Math.max(a.from,r),unsure:!1};let i=[r,...o,...n.map(({to:d})=>d)].filter(d=>d<=s),c=Math.max(...i);if(c===-1/0)return{
from:s,unsure:!0};let f=c===r&&t?.kind==="step"&&t.step?.attempt===e.attempt;return{from:c,unsure:!f}}var Ya=e=>e.filter(Fo).sort((t,n)=>un(n)-un(t)),Eg=16;function jf(e){if(e.length<=Eg)return e.map(
s=>[s]);let t=e.filter(({failed:s})=>s).slice(-3),n=new Set([e[0],...e.slice(-3),...Ya(e).slice(0,3),...t]),o=[];for(let[s,r]of e.entries())n.has(r)||n.has(e[s-1])?o.push([r]):o[o.length-1].push(r);return o}var zf=({left:e,width:t})=>({"--left":`${e*100}%`,"--width":`${t*100}%`});function $r({scale:e,of:t,style:n}){let o=e.place(t);return l`<span class="track" aria-hidden="true">
		<span class="bar ${n} ${o.shortened?"shortened":""}" style=${zf(o)}></span>
	</span>`}function fl({scale:e,children:t}){return l`<span class="axis">
		${t}
		<span class="track" aria-hidden="true">
			${e.shortened.map(n=>l`<span class="gap" style=${zf(e.place(n))}></span>`)}
		</span>
	</span>`}var Uf=10,Ag=65536,Za={failed:["Failed","bad"],cancelled:["Cancelled","warn"],open:["Unfinished","calm"],completed:["Completed","good"]};function dl({parent:{queue:e,id:t,step:n,key:o}}){let s=A("job",
{queue:e,id:t,step:n});return l`Child of <a href=${s}>job ${t}</a>, with the key <${At} name=${o} />`}function Xa({of:e}){return l`<div class="progress tally ${e.open?"":"resting"}">
		<progress aria-label="Completed children" value=${String(e.total?e.completed/e.total:1)}></progress>
		<p>${ks(e)}</p>
	</div>`}function Vf({job:e,params:t}){let n=e.steps?.filter(s=>s.children)??[],o=n.find(({name:s})=>s===t.step)??n.at(-1);return o&&l`<${Ng} key=${o.name} job=${e} step=${o} params=${t} />`}function Ng({
job:e,step:t,params:n}){let{name:o,children:s,ended_at:r}=t,{state:a=""}=n,i=Ct(n),c=se("queues",e.queue,"jobs",e.id,"children"),f=s.open>0||e.state==="ready"||e.state==="reserved",d={name:o,state:a,offset:i,
limit:Uf,results:"true"},[m,h]=z(!1),$=B(oe(c,d),f&&!m?ge:Je),y=$.data?.counts??s,_=$.data?.children??[];!m&&_.reduce((E,{result:T=""})=>E+T.length,0)>Ag&&h(!0);let k=[["","All"],...Object.entries(Za).
map(([E,[T]])=>[E,T])],S=y[a||"total"]??0,x=!r&&y.failed>0&&l`<${Fg} path=${c} name=${o} failed=${y.failed} />`;return l`<${L} title=${l`<span>Children of <${At} name=${o} /></span>`} aside=${x}>
		<div class="inside family">
			<${Xa} of=${y} />
			<${Ln} label="State of the children" options=${k} param="state" value=${a} />
			${$.data&&_.length===0&&l`<p class="muted">No child matches.</p>`}
		</div>
		${!$.data&&l`<${re} of=${$} />`}
		${_.length>0&&l`<${we} label="Children" columns=${Lg(t,_)} rows=${_}
			id=${E=>E.key} />`}
		<${Et} from=${i} total=${S} size=${Uf} />
	<//>`}function Rg({started_at:e,ended_at:t}){if(e)return{from:C(e),to:Math.max(C(e),t?C(t):lt())}}function Lg(e,t){let n=new Map(t.map(f=>[f,Rg(f)])),o=[...n.values()].filter(f=>f!==void 0),s=[e.started_at,
e.ended_at].flatMap(f=>f?[{from:C(f),to:C(f)}]:[]),r=ul(o,s),a=f=>n.get(f)&&l`<${$r} scale=${r} of=${n.get(f)}
		style=${f.ended_at?Za[f.state][1]:"accent open"} />`,i=f=>{let d=n.get(f);return d?f.ended_at?ce(un(d)):ke(un(d)):pe},c=l`<${fl} scale=${r}>
		<span>When it ran</span> <span>+ ${ce(un(r))}</span>
	<//>`;return[{title:"Child",style:"child",cell:f=>l`<${qg} child=${f} />${a(f)}`},{title:"Queue",style:"w9 large muted",cell:f=>f.queue},{title:o.length>0?c:"When it ran",style:"when medium",cell:a},
{title:"Time",style:"number w7",cell:i}]}function qg({child:e}){let{state:t,job_state:n,reason:o,result:s}=e,[r,a]=Za[t],i=l`<bdi>${e.key||e.id}</bdi>`;return l`<div class="with-badge">
			${n?l`<a class="row" href=${He(e)}>${i}</a>`:l`<span class="gone">${i}</span>`}
			<${de} tone=${a}>${t==="open"&&n?xt[n]:r}<//>
		</div>
		${o&&l`<p class="remark bad">${fs(o)}</p>`}
		${s&&s!=="null"&&l`
			<${Ka} step=${{kind:"children",name:e.key}} text=${s} />
		`}
		${!n&&l`<p class="muted">Its job is no longer kept.</p>`}`}function Fg({path:e,name:t,failed:n}){let o=async()=>{let{count:s}=await $e("POST",`${e}/retry`,{name:t}),r=s<n?` ${M(n-s)} had no failed j\
ob, or a unique key that is taken.`:"";return{text:`Retried ${Lo(s,"failed")}.${r}`,bad:s===0}};return l`<${Ge} verb="Retry ${Lo(n,"failed")}" style="small primary" act=${o} />`}var pl=({state:e,waits_for:t})=>e==="delayed"&&!!t;function Jf({state:e,attempts:t,awaits:n,last_attempt:o,history:s,waits_for:r}){if(e!=="delayed")return xt[e];if(r)return r==="name_pause"?"Paused":"\
Waiting";if(n&&Xt(n))return"Backing off";if(n)return n.kind==="sleep"?"Sleeping":"Waiting";let a=o??s?.at(-1);return a?.outcome==="postponed"?"Waiting":a||t>0?"Backing off":"Scheduled"}function Dn({label:e,of:t,style:n,...o}){return Be()?l`<button class=${n} aria-label="${e} ${t}" onClick=${()=>Gn(r=>l`<${Dg} ...${o} close=${r} />`)}>${e}</button>`:null}function Dg({title:e,verb:t,act:n,
children:o,close:s}){let[r,a]=z(!1),[i,c]=z("");async function f(d){if(d.preventDefault(),r)return;let m=d.target,h=Object.fromEntries([...new FormData(m)].map(([$,y])=>[$,String(y).trim()]));a(!0);try{
let $=await n(h);Rn(typeof $=="string"?{text:$}:$),m.isConnected&&s()}catch($){let y=Oe(Ig(m,nt($).message));m.isConnected?c(y):Rn({text:y,bad:!0})}a(!1),An()}return l`<form onSubmit=${f}>
		<h2 id="question">${e}</h2>
		${o}
		${i&&l`<div role="alert"><${V} tone="bad">${i}<//></div>`}
		<div class="actions">
			<button type="button" onClick=${s}>Cancel</button>
			<button class="primary" aria-disabled=${r}>${t}</button>
		</div>
	</form>`}function Ig(e,t){return t.replace(/\b[a-z]+_[a-z_]+\b/g,n=>e.querySelector(`.field:has([name=${n}]) > span`)?.textContent.toLowerCase()??n)}function yn({label:e,children:t}){return l`<label class="field"><span>${e}</span>${t}</label>`}
var Wg=[60,300,900,3600,4*3600,12*3600,86400,7*86400];function Do({endless:e}){let[t,n]=z(e?"0":"900");return l`<${yn} label="How long">
		<select name="for" value=${t} onChange=${s=>n(s.currentTarget.value)}>
			${e&&l`<option value="0">Until it is resumed</option>`}
			${Wg.map(s=>l`<option value=${s}>${ke(s)}</option>`)}
		</select>
	<//>`}function Gf({state:e,stopping:t,awaits:n,step_count:o}){return o!==void 0&&e!=="completed"&&!t&&n?.kind!=="children"}function ei({job:{id:e,queue:t,awaits:n,version:o},label:s,style:r}){let a=n?.kind===
"signal"?n.name:"";async function i({name:c,value:f}){let d=c===a.replace(/[\r\n]/g,"").trim()?a:c,m=Bg({job:e,version:o,name:d},f),h=await $e("POST",se("queues",t,"signals"),m);return h.duplicate?`Th\
e job has the signal \u201C${d}\u201D already, and keeps its first value.`:h.woken?`The signal \u201C${d}\u201D has woken the job.`:`The job does not wait for \u201C${d}\u201D now. It keeps the signal unti\
l it does.`}return l`<${Dn} label=${s} of="to job ${e}" style=${r} title="Signal job ${e}"
			verb="Send" act=${i}>
		<${yn} label="Name">
			<input name="name" required defaultValue=${a} autocomplete="off" autocapitalize="off" />
		<//>
		<${yn} label="Value as JSON (optional)">
			<textarea name="value" rows="3" placeholder="true" spellcheck=${!1} autocapitalize="off"></textarea>
		<//>
		<p class="muted">The first signal of a name counts. It cannot be taken back.</p>
	<//>`}function Bg(e,t){let n=t||"true";try{JSON.parse(n)}catch{throw new zn(400,'The value is not JSON. Write it like 42, "a text" or {"by": "post"}.')}return`${JSON.stringify(e).slice(0,-1)},"value"\
:${n}}`}function ti({steps:e,step_count:t=0}){return e?cr(e).length>0||e.some(n=>n.children):t>0}function Qf({job:e,retry:t,style:n}){let{id:o,steps:s}=e,r=Xu(cr(s??[])),a=r?l`<bdi>${r}</bdi>`:"all th\
at it has finished",i=dr(e)?"Retry with failed children\u2026":"Retry\u2026",c=s?.some(f=>f.children)?"All children and other jobs":"Jobs";return l`<${Dn} label=${i} of="job ${o}" style=${n} title="Retry job ${o}?" verb="Retry"
			act=${f=>t(f.route)}>
		<div class="options" role="radiogroup" aria-label="Where it begins">
			<label class="option">
				<input type="radio" name="route" value="retry" defaultChecked />
				<b>From the failed step</b>
				<span class="muted">
					It skips ${a}. The step that failed runs again, and then the rest. ${Nf(e)}
				</span>
			</label>
			<label class="option">
				<input type="radio" name="route" value="restart" />
				<b>From the start</b>
				<span class="muted">
					It repeats ${a}. ${c} that a step has pushed are pushed again. Only signals are kept.
				</span>
			</label>
		</div>
	<//>`}function Kf({kind:e,name:t}){let n=Xt({kind:e,name:t});return n?["End the back-off now?",`The step \u201C${n.step}\u201D gets its next try.`,"Cancel"]:e==="sleep"?["End the sleep now?",`The sle\
ep \u201C${t}\u201D ends, and the job goes on.`,"Cancel"]:["Time out the wait now?",`The wait for \u201C${t}\u201D times out. The job goes on without that signal, and refuses it if it comes.`,"Cancel"]}var Hg={ready:"calm",delayed:"calm",reserved:"accent",failed:"bad",completed:"good"};function ml({job:e}){let{state:t,stopping:n,stopped:o,worker:s}=e;return n||o?l`<${de} tone="warn">${o?"Stopped":"S\
topping"}<//>`:ws(s)?l`<${de} tone="calm">Starting<//>`:l`<${de} tone=${Hg[t]}>${Jf(e)}<//>`}function Yf({job:e,onGone:t}){let{id:n,queue:o,stopped:s}=e,r=async()=>(t(He(await $e("POST",se("queues",o,
"jobs",n,"rerun")))),{text:"It runs again, as a new job."}),a=s?"It starts from the beginning, and repeats what it did before it was stopped.":"It is completed, and will do all its work a second time.\
 It also counts again for a batch or a chain.",i=ti(e)?" All its steps run again, and push their jobs again. It keeps its signals.":"";return l`<${Ge} verb="Run again" act=${r} ask=${[`Run job ${n} ag\
ain?`,a+i,"Cancel"]} />`}function ni({queue:e,id:t,state:n,version:o}){return n==="failed"?$e("DELETE",se("queues",e,"failed",t)):$e("DELETE",oe(se("queues",e,"jobs",t),{version:o}))}function $l({job:e,
inRow:t,onGone:n}){let{id:o,queue:s,state:r,stopping:a,awaits:i,version:c}=e,f=i?.kind==="signal",d=r==="reserved"&&Ro(e.worker),m=Af(e)>0,h=async(q="retry")=>{let ee=await $e("POST",se("queues",s,"fa\
iled",o,q));return n?.(He(ee)),{text:"Retried as a new job.",href:n?void 0:He(ee)}},$=async()=>(await $e("POST",se("queues",s,"jobs",o,"run"),{version:c,time_out_waits:f}),f?{text:`The wait for \u201C${i.
name}\u201D has timed out.`}:e.predecessor?{text:"The job is due, and runs once the job before it has ended."}:{text:"The job is ready, and runs when a worker is free."}),y=async()=>(await ni(e)).stopping?
{text:`The job was asked to stop.${d?` ${Va(d)}`:""}`}:(n?.(),{text:m?"Deleted the job. Its unfinished children are being cancelled.":"Deleted the job."}),_=t?`job ${o}`:void 0,k=t?"small":"primary",S=r===
"reserved"?"Stop":"Delete",x=d?`It is not tried again. ${Va(d)}`:"It is interrupted, and not tried again.",E=r==="reserved"?x:"This cannot be undone.",T=ti(e)?l`<${Qf} job=${e} style=${k} retry=${h} />`:
l`<${Ge} verb="Retry" of=${_} style=${k} act=${h} />`,j=r==="delayed"&&!pl(e)&&i?.kind!=="children"&&!(f&&t);return l`${r==="failed"&&T}
		${f&&l`<${ei} job=${e} label=${t?"Signal\u2026":"Send a signal\u2026"} style=${k} />`}
		${j&&l`<${Ge} verb=${f?"Time out the wait":"Run now"} of=${_}
			style=${f?"":k} act=${$} ask=${i?Kf(i):void 0} />`}
		${!f&&!t&&Gf(e)&&l`<${ei} job=${e} label="Send a signal…" />`}
		${d&&!t&&l`<${il} job=${e} worker=${d} />`}
		${r!=="completed"&&!a&&l`
			<${Ge} verb=${m?`${S} and cancel children`:S} of=${_} style=${t?"plain":""}
					act=${y} ask=${[`${S} job ${o}?`,`${E} ${Rf(e)}`]}>
				${t?l`<${zt} name="delete" />`:void 0}
			<//>
		`}`}var jg=262144,Zf=String.raw`"((?:[^"\\]+|\\u\w{4}|\\[^u])*)`,zg=new RegExp(String.raw`^\{"uuid":.*?"data":\{"commandName":"[^"]*","command":${Zf}`),Ug=new RegExp(String.raw`^\{"messenger":1,"(php|body|base64)":${Zf}`),
Vg=new RegExp("^(?:connection|queue|delay|afterCommit|middleware|chained|chain(?:Connection|Queue|CatchCallbacks)|batchId|messageGroup|deduplicator|debounceOwner|uniqueLockOwner|tries|timeout|backoff|\
maxExceptions|pogodHandle)$"),Jg=/^Illuminate\\.*\\SendQueued(Mailable|Notifications)$/,Gg=/^\{"message":\{.*"(textCharset|htmlTemplate)":/,Qg=new Map([["Symfony\\Component\\Mime\\Email",["text","","h\
tml","","attachments"]],["Symfony\\Bridge\\Twig\\Mime\\TemplatedEmail",["htmlTemplate","textTemplate","context"]]]);function ri(e){let t=e.slice(0,jg),n=zg.exec(t)?.[1];if(n)return Zg(oi(n));let[,o,s=""]=Ug.
exec(t)??[];if(s.startsWith("TzozNjpc"))return{kind:"literal",text:"binary",heading:[]};if(o==="body")return Yg(oi(s));let r=Kn(Ha(oi(s)),"message");return r?.text!=="Symfony\\Component\\Mailer\\Messenge\
r\\SendEmailMessage"?r:nb(Kn(r,"message")??r)}function Xf(e,t=[]){let n=ri(e);return n?.heading?gs(li(Kg(n.heading,t))):n?gs(n):e.startsWith('{"messenger":1,')?"":gs(uo(e))}var ed=e=>e.filter(([t,n])=>/^(to|cc|bcc|subject)$/.
test(t)||td(n));function Kg(e,t){let n=t.filter(o=>o.startsWith("to:")).map(o=>o.slice(3));return n.length===0||e.some(([o])=>o==="to")?e:[["to",{kind:"string",text:n.join(", ")}],...e]}var Yg=e=>Gg.test(
e)?{...uo(e),heading:[]}:uo(e),oi=e=>Kn(uo(`["${e}"]`),"0")?.text??"",li=e=>({kind:"object",text:"",members:e}),si=(e=[])=>e.filter(([,{kind:t,text:n,members:o}])=>t==="literal"?n!=="null":n!==""||o?.
length!==0);function Zg(e){if(e.startsWith("eyJpdiI6"))return{kind:"literal",text:"encrypted"};let t=Ha(e);if(!t?.members)return;let n=tb(t),o=li(n.map(([s,r])=>[s,Xg(r)]));return Jg.test(t.text)?{...o,
heading:ed(n)}:o}var td=({kind:e,text:t})=>e==="object"&&t.endsWith("\\ModelIdentifier"),Xg=e=>td(e)?{kind:"literal",text:rr(e)}:e,eb=([e,{text:t}])=>Vg.test(e)||e==="job"&&t==="null";function tb(e){let{
text:t,members:n=[]}=e,o=s=>si(Kn(e,s)?.members);switch(t){case"Illuminate\\Mail\\SendQueuedMailable":return o("mailable");case"Illuminate\\Broadcasting\\BroadcastEvent":return o("event");case"Illumin\
ate\\Notifications\\SendQueuedNotifications":return[...o("notification"),...n.filter(([s])=>/^(notifiables|channels)$/.test(s))];case"Illuminate\\Events\\CallQueuedListener":{let s=o("data");return s.
length===1&&s[0][1].members?si(s[0][1].members):s}}return n.filter(s=>!eb(s))}function nb(e){let n=(Kn(nd(e),"headers")?.members??[]).map(([a,i])=>[a,{kind:"string",text:od(i).join(", ")}]),o=Qg.get(e.
text),s=o?si(e.members).map(([a,i])=>[o[Number(a)],i]):[["message",e]],r=ed(n).filter(([,{text:a}])=>a);return{...li([...n,...s.filter(([a])=>a)]),heading:r}}function nd(e){let t=Kn(e,"0");if(t?.text===
"Symfony\\Component\\Mime\\Header\\Headers")return t;let n=e.members?.findLast(([,{kind:o}])=>o==="list");return n&&nd(n[1])}function od({members:e=[]}){return e.flatMap(([t,n])=>n.kind==="string"&&/^(value|address|date|\d+)$/.
test(t)?[n.text]:od(n))}function sd({job:{payload:e,payload_bytes:t},kept:n}){let[o,s]=z(!1),[r,a]=z(!1),i=Ve(()=>ri(e),[e]),c=Ve(()=>i&&!r?i:uo(e),[e,r]),f=l`${n<t?`the first ${Yt(n)} of ${Yt(t)}`:Yt(t)}
		${i&&!o&&l`
			<button class="link" onClick=${()=>a(!r)}>${r?"Job data":"Whole payload"}</button>
		`}
		<button class="link" onClick=${()=>s(!o)}>${o?"Show as a tree":"Show as text"}</button>`;return l`<${L} title="Payload" aside=${f}>
		${n<t&&l`<${V} tone="calm">The rest was not kept, so this job cannot run again as it is.<//>`}
		${o?l`<${Ao} label="Payload">${e}<//>`:l`<div class="tree"><${qo} key=${r} value=${c} /></div>`}
	<//>`}function rd({text:e}){let t=Ve(()=>Xr(e),[e]);return l`<${L} title="Result">
		${ar(e)?l`<p class="inside muted">It is encrypted. Only the application can read it.</p>`:l`<div class="tree"><${qo} value=${t} /></div>`}
	<//>`}function ld({job:{queue:e,id:t,worker:n},take:o}){if(ws(n))return null;let s=se("queues",e,"jobs",t),r=!!Ro(n);return l`<div class="running">
		<${ab} path="${s}/output" remote=${r} />
		${!r&&l`<${ob} path="${s}/stack" take=${o} />`}
	</div>`}function ai(){return l`<p class="muted">Nothing was logged to pogod.</p>`}function ob({path:e,take:t}){let[n,o]=z(Number(t)),[s,r]=z({request:0});It(()=>{if(n===0)return;let h=new AbortController;
return Un(e,h.signal).then($=>r({request:n,stack:$}),$=>h.signal.aborted||r({request:n,problem:nt($).message})),()=>h.abort()},[e,n]);let{stack:a,problem:i}=s,c=s.request!==n,f=i??a?.unavailable,m=l`<button class="small" aria-disabled=${c} onClick=${()=>c||
o(n+1)}>
		${s.request===0?"Show the stack":"Look again"}
	</button>`;return l`<${L} title="Where it is now" aside=${m}>
		<div class="inside" aria-live="polite" aria-busy=${c}>
			${s.request===0&&l`<p class="muted">
				${c?"Asking its process\u2026":"Its PHP stack shows the line. The job is not disturbed."}
			</p>`}
			${f&&l`<${V} tone="warn">There is no stack: ${f}.<//>`}
			${a&&!f&&l`<${sb} stack=${a} />`}
		</div>
		${a&&!f&&l`<${rb} stack=${a} />`}
	<//>`}var ad=({file:e})=>e!==""&&!e.includes("/vendor/");function sb({stack:{frames:e,at:t,approximate:n}}){let o=e.find(ad)??e.find(({file:r})=>r),s=o&&l`${o===e[0]?" at ":", called from "}
		<b><bdi>${o.file.split("/").at(-1)}</bdi>, line ${o.line}</b>`;return l`<p class="place">In <code>${e[0].function}</code>${s}</p>
		<p class="muted">Seen <${ue} at=${t} />.${n&&" The job may be further on than this line."}</p>`}function rb({stack:{frames:e,cut:t}}){return l`<div class="inside"><div class="frames" tabindex="0" role="group" aria-label="Stack">
		<ol>
			${e.map(n=>l`<li class=${ad(n)?"own":""}>
				<bdi>${n.function}</bdi>
				${n.file&&l`<bdi class="muted">${n.file}:${n.line}</bdi>`}
			</li>`)}
		</ol>
		${t&&l`<p class="muted">The outer frames are left out.</p>`}
	</div></div>`}var lb=8;function ab({path:e,remote:t}){let{data:n,problem:o}=B(e,ge),s=n?.output.replace(/\x1b\[[\d;]*m/g,"").trimEnd(),r=ie(null),a=ie(!0);Te(()=>{a.current&&r.current?.scrollTo(0,r.current.
scrollHeight)},[s]);let i=()=>{let{scrollHeight:m=0,scrollTop:h=0,clientHeight:$=0}=r.current??{};a.current=m-h-$<lb},c=!(t&&n?.running)&&n?.unavailable,f=n?c&&`No output can be shown: ${c}`:o?.message,
d=f?l`<p class="muted">${Oe(f)}</p>`:n&&l`<${ai} />`;return l`<${L} title="Output so far"><div class="inside">
		${s?l`<pre ref=${r} onScroll=${i} tabindex="0" role="group"
				aria-label="Output so far">${s}</pre>`:d}
	</div><//>`}function id({job:e}){let t=Hf(e,lt());if(t.length===0)return null;let[n,o]=[t.filter(Fo),t.filter(i=>!Fo(i))],s=n.filter(i=>i.unsure),r=ul(n.filter(i=>!i.unsure),o,s),[a]=Ya(t);return l`<${L} title="Steps"><div class="bars">
		${n.length>1&&l`<p class="longest">
			<span class="muted">Longest: </span>
			${a.name?l`<${At} name=${a.name} />`:l`<${fd} of=${a} />`}
			<span>, </span><b>${ud(a)}</b>
		</p>`}
		<${fl} scale=${r}><span>${fe(r.from)}</span> <span>+ ${ce(un(r))}</span><//>
		<ol aria-label="Steps">
			${jf(t).map(i=>l`
				<${i.length>1?ib:cd} key=${i[0].key} spans=${i} span=${i[0]} scale=${r} />
			`)}
		</ol>
		<p class="muted key-to-bars">
			${r.shortened.length>0&&"Where the line is dotted, time is drawn shorter. "}
			${s.length>0&&"A time with \u201Cup to\u201D includes the wait for a worker."}
		</p>
	</div><//>`}function cd({span:e,scale:t}){let n=[cb(e),!Fo(e)&&"idle",e.open&&"open"].filter(Boolean).join(" ");return l`<li class="span">
		<span class="what"><${fd} of=${e} /></span>
		<${$r} scale=${t} of=${e} style=${n} />
		<span class="took">${ud(e)}</span>
	</li>`}function ib({spans:e,scale:t}){let[n,o]=z(!1),s={from:e[0].from,to:Math.max(...e.map(({to:r})=>r))};return l`<li class="span">
			<span class="what">
				<button class="link" aria-expanded=${n} onClick=${()=>o(!n)}>
					${n?"Fold":"Unfold"} ${D(e.length,"step")}
				</button>
			</span>
			<${$r} scale=${t} of=${s} style="calm many" />
			<span class="took muted">${ce(un(s))} in all</span>
		</li>
		${n&&e.map(r=>l`<${cd} key=${r.key} span=${r} scale=${t} />`)}`}function cb(e){return e.failed?"bad":e.open?"accent":e.step?.timed_out?"warn":Fo(e)?"good":"calm"}function ud(e){let{kind:t,open:n,unsure:o,
step:s,from:r}=e;if(t==="signal"&&!s?.started_at)return"no wait";if(!n)return`${o?"up to ":""}${ce(o?un(e)||.001:un(e))}`;let a=(t==="sleep"||t==="backoff")&&s?.until;return`${ke(un(e))} ${a?`of ${ce(
C(a)-r)}`:"so far"}`}function fd({of:{kind:e,name:t,step:n,attempt:o}}){let s=l`<${At} name=${t} />`,r=i=>l`${s} <span class="muted">${i}</span>`;if(e==="running")return l`<b>Running now</b>`;if(o){let[
i]=bs(_s(o));return t?r(`threw in attempt ${o.attempt}`):l`<b>Attempt ${o.attempt}</b> <span class="muted">${i}</span>`}if(n?.children){let i=ve({step:t,state:"",from:""});return r(l`<a href=${i}>children: ${ks(
n.children)}</a>`)}if(e==="signal")return r(n?.timed_out?"signal, timed out":"signal");if(e!=="step")return r(e==="sleep"?"sleep":"back-off");let a=n&&Xt(n);return a?r(`try ${a.number} failed`):s}var ub=65536,fb=262144,db=256;function dd({payload:e,state:t,progress:n,result:o="",steps:s=[]}){return e.length+o.length>ub?t==="reserved"&&n?Me:Je*4:s.reduce((a,i)=>a+db+(i.result?.length??0),0)<=fb?
ge:t==="ready"||t==="reserved"?Me:Je}function pd({params:e}){let{queue:t="",id:n="",stack:o}=e,[s,r]=z(ge),a=B(se("queues",t,"jobs",n),s),i=hs(),{data:c,problem:f}=a,d=Ve(()=>new Blob([c?.payload??""]).
size,[c?.payload]);if(c&&dd(c)!==s&&r(dd(c)),!c||f?.status===404){let S=l`<${L}>
			<${le} title="This job is no longer here">
				It was deleted, or completed and not kept.
				See <a href=${A("jobs",{queue:t})}>the other jobs of ${t}</a>.
			<//>
		<//>`;return l`<${_e} title="Job ${n}" above=${["Jobs",A("jobs")]} />
			${f?.status===404?S:l`<${re} of=${a} />`}`}let m=A("jobs",{queue:t,state:c.state}),h=[c.stopped?`Jobs of ${t}`:`${xt[c.state]} in ${t}`,m],$=l`<${ml} job=${c} />`,y=d>=c.payload_bytes,_=location.hash,
k=S=>{location.hash===_&&Co(S??m)};return l`<${_e} title=${c.name||`Job ${c.id}`} above=${h} badge=${$}>
			<${$l} job=${c} onGone=${k} />
			${c.state==="completed"&&y&&l`<${Yf} job=${c} onGone=${k} />`}
		<//>
		${c.id!==n&&l`<${V} tone="calm">
			Job <code>${n}</code> was ${md(c.trail?.at(-1))?"retried":"run again"}.
			This is its newest job, <code>${c.id}</code>.
		<//>`}
		${c.dead_letter&&l`<${V} tone="calm">
			pogod has pushed this job to report a failed job. Its payload says which one.
		<//>`}
		${c.parent&&l`<${V} tone="calm">
			<${dl} parent=${c.parent} />, in its step <${At} name=${c.parent.step} />.
		<//>`}
		${c.awaits&&l`<${V} tone="calm"><${mr} awaits=${c.awaits} /> <${Ga} job=${c} />.<//>`}
		${c.state==="delayed"&&!c.awaits&&c.due_at&&l`<${V} tone="calm">
			${_f(c)} ${fe(C(c.due_at))} (<${ue} at=${c.due_at} />).
		<//>`}
		<${Cf} job=${c} />
		${c.state==="failed"&&l`<${Df} job=${c} />`}
		${c.progress&&l`<${L} title=${c.state==="reserved"?"Progress":"Last progress"}>
			<div class="inside"><${qn} of=${c.progress} running=${c.state==="reserved"} /></div>
		<//>`}
		${c.result&&l`<${rd} text=${c.result} />`}
		${c.state==="reserved"&&l`
			<${ld} key="${c.id} ${c.reserved_at}" job=${c} take=${!!o} />
		`}
		<${id} key=${c.id} job=${c} />
		<${Vf} job=${c} params=${e} />
		<div class="job">
			<${L} title="History"><${$b} job=${c} nameOf=${i} /><//>
			<div class="stack">
				<${sd} job=${c} kept=${d} />
				<${L} title="Details"><${pb} job=${c} /><//>
			</div>
		</div>`}var md=e=>!e||e.outcome==="failed";function pb({job:e}){let t=e.state==="reserved"&&al(Ro(e.worker));return l`<${Zt} rows=${[["Id",l`<code>${e.id}</code>`],["First job",e.original_id!==e.id&&
l`<code>${e.original_id}</code>`],["Payload",e.payload_corrected&&"corrected by an admin"],["Job class",e.name&&l`<a href=${A("name",{name:e.name})}><${st} name=${e.name} /></a>`],["Queue",l`<a href=${A(
"queue",{name:e.queue})}>${e.queue}</a>`],["Group",e.group&&l`
			<a href=${A("jobs",{queue:e.queue,group:e.group})}><bdi>${e.group}</bdi></a>
		`],["Supervisor",t&&l`
			<a href=${A("workers",{match:t})}><bdi>${t}</bdi></a>
		`],["Tags",e.tags.length>0&&l`<div class="tags"><${Fu} tags=${e.tags} /></div>`],["Priority",e.priority],[e.original_id===e.id?"Attempts":"Attempts of this job",nl(e)],["At most once",e.at_most_once&&
"yes"],["Time-out",e.timeout&&ce(e.timeout)],["Back-off",hf(e).map(ce).join(", ")],["Expires",e.expires_at&&l`<${ue} at=${e.expires_at} />`],["Unique key",e.unique_key]]} />`}var[$d,mb]=[-1/0,1/0];function $b({
job:e,nameOf:t}){let{trail:n=[],steps:o=[],awaits:s}=e,r={nameOf:t,steps:o},a=(d,m)=>[d.id===e.original_id?$d:C(d.pushed_at),l`<${bb} key=${d.id} job=${e} of=${d} before=${m} />`],i=[...hl(e.trail_omitted,
"earlier job"),...n.flatMap((d,m)=>[a(d,n[m-1]),..._b(d,r)]),a(e,n.at(-1)),...hb(e,r)],c=o.filter(({kind:d,name:m})=>d!==s?.kind||m!==s.name),f=ef(c,i.map(([d])=>d));return l`<ol class="timeline">
		${f.flatMap((d,m)=>[d[0]&&l`<${Ff} key="${d[0].kind} ${d[0].name}" steps=${d} />`,i[m]?.[1]])}
	</ol>`}function hl(e,t){return e>0?[[$d,l`<${Ut} title="${D(e,t)}, not kept" />`]]:[]}function hb(e,t){let{history:n,state:o,ended_at:s}=e,r=o==="failed",a=[];for(let[i,c]of ol(e).entries()){let f=sl(
n,i),d=f?void 0:n[i-1]?.ended_at??e.pushed_at,m=i===n.length-1;a.push(...hl(f,"earlier attempt"),[C(c.ended_at),l`
			<${gd} key="${e.id} ${i}" ...${t} open=${m} after=${d} attempt=${c}
				saidAbove=${m&&r&&c.reason===e.reason} />
		`])}return r&&s&&a.push([C(s),l`<${Ut} title="The job failed" at=${s} tone="bad" />`]),[...a,[mb,l`<${gb} job=${e} nameOf=${t.nameOf} />`]]}function gb({job:e,nameOf:t}){let{state:n,awaits:o}=e;if(o){
let s=e.steps?.find(({kind:a,name:i})=>a===o.kind&&i===o.name)?.started_at,r=l`<span class="muted"><${mr} awaits=${o} /></span>`;return l`<${Ut} title=${r} at=${s} tone="accent">
			<p class="muted"><${Ga} job=${e} /></p>
			${e.children&&l`<${Qa} name=${o.name} counts=${e.children} />`}
		<//>`}return n==="ready"||e.waits_for?l`<${Ut} title="Waits for ${vs(e.waits_for)}" tone="accent" />`:n==="delayed"?l`<${Ut} title="Due" at=${e.due_at} tone="accent" />`:ws(e.worker)?l`<${Ut} title="A remote worker is about to start it" tone="accent" />`:
n==="reserved"&&l`
		<${Ut} title="Attempt ${e.attempts} is running" at=${e.reserved_at} tone="accent">
			<p class="muted">
				for ${at(e.reserved_at??e.pushed_at)}, in ${hd(e.worker,e.reserved_by,t)}
			</p>
			${e.lease_ends_at&&l`<p class="muted">
				Its lease ends <${ue} at=${e.lease_ends_at} />. A remote worker’s stack is unavailable.
			</p>`}
		<//>
	`}function hd(e,t,n){let o=Ro(e);return o?l`the remote worker <bdi>${o}</bdi>`:`${e} on ${n(t)}`}function bb({job:e,of:{id:t,pushed_at:n},before:o}){let s=l`as job <code>${t}</code> `;if(t===e.original_id)
return l`<${Ut} title="Pushed" at=${n}>
			<p class="muted">${t!==e.id&&s}<${rl} origin=${e.origin} /></p>
		<//>`;let r=md(o)?"Retried":"Run again";return l`<${Ut} title=${o?.corrected?`${r} with a corrected payload`:r} at=${n} tone="accent">
		<p class="muted">${s}</p>
	<//>`}function _b(e,t){let{history:n,reason:o}=e,s=n.at(-1)?.reason.startsWith(o),r=[];for(let[a,i]of n.entries()){let c=sl(n,a);r.push(...hl(c,"attempt"),[C(i.ended_at),l`
			<${gd} key="${e.id} ${a}" ...${t} open=${!1} attempt=${i}
				after=${c?void 0:n[a-1]?.ended_at??e.pushed_at} />
		`])}return r.push(...hl(sl(n,n.length,e.attempts),"attempt")),e.outcome==="failed"&&r.push([C(e.ended_at),l`<${Ut} title="The job failed" at=${e.ended_at} tone="bad">
			${!s&&l`<${Fn} text=${o} />`}
		<//>`]),r}function gd({attempt:e,after:t,open:n,saidAbove:o,nameOf:s,steps:r}){let a=Ve(()=>_s(e),[e.ended_at,e.reason,e.output]),[i,c]=bs(a),f=ce(C(a.ended_at)-C(a.started_at)),d=a.outcome==="postp\
oned"&&", and spent no attempt",m=d?gf(a,r):`Attempt ${a.attempt} ${i}`,h=t&&!r.some($=>$.started_at)?C(a.started_at)-C(t):0;return l`<${Ut} title=${m} at=${r.length?a.ended_at:a.started_at} tone=${c}>
		<p class="muted">
			${h>=1&&`began ${ke(h)} later, `}ran ${f} in ${hd(a.worker,a.node,s)}${d}
		</p>
		${!d&&a.outcome!=="acked"&&l`<${wb} attempt=${a} steps=${r} />`}
		${!o&&l`<${Fn} text=${a.reason} line=${a.own_line} open=${n} />`}
		<${ys} text=${a.output} open=${n} />
		${n&&!d&&!e.output&&l`<${ai} />`}
	<//>`}function wb({attempt:e,steps:t}){if(e.failed_step)return l`<p>The step <${At} name=${e.failed_step} /> has thrown.</p>`;let n=bf(e,t);return n&&l`<p class="muted">The last finished step was <${At} name=${n.
name} />.</p>`}function fo(e){let[t,n]=z(!1),o=B(e?oe("jobs/reasons",e):"",t?300:Me);return It(()=>n(o.data?.complete===!1&&!o.problem),[o.data,o.problem]),o}function po({polled:e,filter:t,most:n=6}){let[o,s]=z(!1),
{reasons:r=[],complete:a=!0,other:i=0}=e.data??{},c=[{title:"Reason",cell:({key:d,label:m})=>l`<a class="row two-lines whole" title=${Nn(m)}
					href=${A("jobs",{state:"failed",...t,reason:d})}>
				${fs(m)||"No reason was given"}
			</a>`},{title:"Latest",style:"number w8 medium muted",cell:d=>l`<${ue} at=${d.newest_at} />`},{title:"Jobs",style:"number w6",cell:d=>l`<b class="bad">${M(d.count)}</b>`}],f=r.length>n&&l`<button class="link" onClick=${()=>s(
!o)}>
		${o?"Show fewer":`Show all ${D(r.length,"reason")}`}
	</button>`;return l`<${L} title="Failures by reason" aside=${a?f:"Still counting\u2026"}>
		${!e.data&&l`<${re} of=${e} />`}
		${e.data&&r.length===0&&a&&l`<${le} title="No failed jobs">
			A job that has used up its attempts is kept here, until you retry or delete it.
		<//>`}
		${r.length>0&&l`
			<${we} label="Failures by reason" columns=${c} rows=${o?r:r.slice(0,n)}
				id=${d=>d.key} />
		`}
		${i>0&&l`<footer>And ${D(i,"job")} with rarer reasons.</footer>`}
	<//>`}var yb=["reasons","messages","names","queues"],vb=1e3,kb=5,bd=()=>({reasons:new Map,messages:new Map,names:new Map,queues:new Map});function _d(e,t){for(let n of yb){let o=e[n];for(let{text:s,count:r}of t[n])
(o.has(s)||o.size<vb)&&o.set(s,(o.get(s)??0)+r)}}function wd({messages:e,reasons:t}){let[n=""]=(e.size===1?e:t).keys();return Nn(n)}function yd({contents:e,total:t,ofGroup:n}){let o=a=>Nn(a)||"No reas\
on was given",[s,r]=n?["Messages",e.messages]:["Reasons",e.reasons];return l`<div class="contents" tabindex="0" role="group" aria-label="What these jobs are">
		<${ii} title="Queues" shares=${e.queues} total=${t} show=${String} />
		<${ii} title="Job classes" shares=${e.names} total=${t}
			show=${a=>a||"No class"} />
		<${ii} title=${s} shares=${r} total=${t} show=${o} />
	</div>`}function ii({title:e,shares:t,total:n,show:o}){if(t.size===0)return null;let s=[...t].sort((a,i)=>i[1]-a[1]).slice(0,kb),r=s.reduce((a,[,i])=>a-i,n);return l`<h3>${e}</h3>
		<ul>
			${s.map(([a,i])=>l`<li><b>${M(i)}</b> <bdi>${o(a)}</bdi></li>`)}
			${r>0&&l`<li class="muted"><b>${M(r)}</b> <span>more</span></li>`}
		</ul>`}function gl(e){return e?{failed:"Failed",completed:"Ended"}[e]??"Pushed":"Ended or pushed"}var vd=e=>/^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)$/.test(e)&&!isNaN(C(e));function kd(e){return e.trim().
toLowerCase()==="reload"?"PHP's last reload":e.trim().toLowerCase()==="previous-reload"?"PHP's reload before the last":vd(e)?fe(C(e)):/^\d{4}[-/]/.test(e)?/(?:Z|UTC|GMT|:\d\d\s*[+-][\d:]+)$/i.test(e)?
e:`${e} UTC`:/^[\d.]+$/.test(e)?`${e} s ago`:`${e} ago`}var xb=[["","Any time"],["reload","Since PHP reloaded"],["1h","1 hour"],["24h","24 hours"]];function xd({filter:e,reloadedAt:t,hasRemote:n}){let{
since:o="",before:s,state:r}=e,a=`This node last reloaded or started on ${fe(C(t))}`,i=xb.filter(([f])=>f!=="reload"||!n),c=()=>Gn(f=>l`<${Sb} filter=${e} close=${f} />`);return l`<div class="period">
		<div class="choice" role="group" aria-label="${gl(r)} when">
			${i.map(([f,d])=>l`<a href=${ve({since:f,before:""})}
				title=${f==="reload"?a:void 0} aria-current=${f===o&&!s}>${d}</a>`)}
		</div>
		<button class="link" onClick=${c}>Other times…</button>
		${o==="reload"&&l`<a href=${ve({since:"previous-reload"})}>Since the reload before</a>`}
	</div>`}function ci(e=""){if(!vd(e))return"";let t=new Date(e);return new Date(t.getTime()-t.getTimezoneOffset()*6e4).toISOString().slice(0,16)}function Sb({filter:e,close:t}){function n(s){s.preventDefault();
let r=new FormData(s.target),a=i=>r.get(i)?new Date(String(r.get(i))).toISOString():"";t(),co(ve({since:a("since"),before:a("before")}))}let o=ci(new Date().toISOString());return l`<form onSubmit=${n}>
		<h2 id="question">${gl(e.state)} when?</h2>
		<${yn} label="Since">
			<input type="datetime-local" name="since" max=${o} defaultValue=${ci(e.since)} />
		<//>
		<${yn} label="Before">
			<input type="datetime-local" name="before" max=${o} defaultValue=${ci(e.before)} />
		<//>
		<p>Times are in ${Intl.DateTimeFormat().resolvedOptions().timeZone}. An empty field sets no limit.</p>
		<div class="actions">
			<button type="button" onClick=${t}>Cancel</button>
			<button class="primary">Show jobs</button>
		</div>
	</form>`}var Sd={state:"State",queue:"Queue",q:"Search",id:"Id",name:"Class",name_contains:"Class contains",unnamed:"Class",tag:"Tag",group:"Group",text:"Payload contains",error:"Error contains",reason:"Reason",
dead_letter:"Failure notices",awaits_signal:"Waits for a signal",since:"since",before:"before"},Td={...Object.fromEntries(Object.keys(Sd).map(e=>[e,null])),state:Object.keys(xt),unnamed:["1","true"],dead_letter:[
"1"],awaits_signal:["0"]};function Od(e){return e.id?e:{dead_letter:"0",...e}}function bl(e,t){return Object.entries(Sd).filter(([n])=>e[n]).map(([n,o])=>{let s=e[n];if(n==="since"||n==="before")return{
key:n,label:`${gl(e.state)} ${o}`,value:kd(s)};if(n==="dead_letter"||n==="awaits_signal")return{key:n,label:o,value:s==="0"?"left out":"only these"};let r=xt[s];return{key:n,label:o,value:{state:r,unnamed:"\
none",reason:t||"not known"}[n]??s}})}function ui(e){let t=["state","queue","name","name_contains","unnamed","reason","dead_letter","since","before"];return Object.keys(e).every(n=>t.includes(n))}var wl={path:"jobs/retry",verb:"Retry",doing:"Retrying",done:"Retried",effect:"Each becomes a new job in its queue. One with steps goes on from its failed step, or failed children.",skips:", had a uni\
que key that is taken, or had a parent that has gone on"},Tb={...wl,effect:"Each becomes a new job in its queue. One with steps repeats them all, and pushes their jobs again.",options:{from_start:"tru\
e"}},yl={path:"jobs/run",verb:"Run",doing:"Making ready",done:"Made ready",effect:"Their delay, back-off or sleep ends now. A wait for a signal, other jobs or a paused class goes on.",skips:", or wait\
ed for a signal, other jobs or a paused class",options:{time_out_waits:"false"}},Ob={...yl,effect:"Their delay, back-off or sleep ends now. Each wait for a signal times out, and its job then refuses t\
he signal. A wait for other jobs or a paused class goes on.",danger:!0,skips:", or waited for other jobs or a paused class",options:{time_out_waits:"true"}},_l={path:"jobs/delete",verb:"Delete",doing:"\
Deleting",done:"Deleted",effect:"This cannot be undone. Their unfinished children are cancelled.",danger:!0},Mb={..._l,effect:"This cannot be undone. Their unfinished children go on."},Pb={..._l,verb:"\
Stop",doing:"Stopping",done:"Stopped",effect:`They are interrupted, and not tried again. Their unfinished children are cancelled. ${yf}`},Cb=new Map([["failed",[wl,Mb]],["delayed",[yl,_l]],["ready",[_l]],
["reserved",[Pb]]]),Eb=new Map([[wl,{label:"Retry jobs with steps from the start",deed:Tb}],[yl,{label:"Also time out the waits for a signal",deed:Ob}]]);function Md({filter:e,reason:t}){return Be()?Cb.
get(e.state)?.map(n=>{let o=()=>Gn(s=>l`
			<${Nb} deed=${n} filter=${e} reason=${t} close=${s} />
		`);return l`<button key=${n.verb} class=${n===wl?"primary":""} onClick=${o}>
			${n===yl?"Run all now\u2026":`${n.verb} all\u2026`}
		</button>`}):null}function Pd(e,{done:t,problem:n}){return n?.leavesDoubt?`${e.done} ${t>0?`at least ${D(t,"job")}`:"an unknown number of jobs"}`:`${e.done} ${D(t,"job")}`}function Ab(e){let t={matched:0,
until:"",contents:bd(),share:0,done:0,skipped:0},[n,o]=z({phase:"counting",filter:e,...t}),s=ie(!1),r=ie(!1),a=e.q?{wide:"true"}:void 0;async function i(){let d=["queue","state","dead_letter","awaits_\
signal"],m=Object.keys(e).every($=>d.includes($))?"":1,h=n;try{for(let $="",y=0;$!==null&&!s.current;){let _=await Un(oe("jobs/count",{...h.filter,...a,contents:m,cursor:$}));[$,y]=[_.next_cursor,y+_.
scanned],_.contents&&_d(h.contents,_.contents);let{since:k,before:S}=_;h={...h,filter:{...h.filter,...k&&{since:k},...S&&{before:S}},matched:h.matched+_.count,until:h.until||(_.until??""),share:y/(_.total||
1)},o({...h,phase:$===null?"asking":"counting"})}}catch($){o({...h,phase:"asking",matched:0,problem:nt($)})}}async function c(d){let m={...n,phase:"acting"},h="";try{for(;h!==null&&!s.current;){o(m);let $={
...m.filter,...a,...d.options,until:m.until,...h&&{cursor:h}},y=await $e("POST",d.path,$);h=y.next_cursor,m={...m,done:m.done+y.count,skipped:m.skipped+(y.skipped??0)}}}catch($){let y=nt($);m={...m,done:m.
done+y.count,problem:y}}if(o({...m,phase:"ended",stopped:h!==null}),r.current){let $=m.problem?Oe(m.problem.message):"Closing the dialog has stopped it.";Rn({text:`${Pd(d,m)}. ${h===null?"":$}`,bad:h!==
null})}An()}let f=()=>{s.current=!0};return Te(()=>(i(),()=>{s.current=r.current=!0}),[]),{progress:n,act:c,halt:f}}function Nb({deed:e,filter:t,reason:n,close:o}){let[s,r]=z(e),a=Eb.get(e),i=a&&l`<label class="option">
		<input type="checkbox" checked=${s!==e}
			onChange=${()=>r(s===e?a.deed:e)} />
		<span>${a.label}</span>
	</label>`;return l`<${Rb} deed=${s} filter=${t} reason=${n} option=${i} close=${o} />`}function Rb({deed:e,filter:t,reason:n,option:o,close:s}){let{progress:r,act:a,halt:i}=Ab(t),{phase:c,matched:f,done:d,
skipped:m,stopped:h,problem:$}=r,y=D(f,"job"),_=c==="asking"&&f>0,k={...r.filter,queue:t.queue??"all queues"},S=bl(k,wd(r.contents)||n),x=ie(null);Te(()=>{(c==="counting"||c==="acting")&&x.current?.focus()},
[c]);let E={counting:"Counting\u2026",asking:f?`${e.verb} ${y}?`:$?"The jobs could not be counted":"No job matches",acting:`${e.doing} ${y}\u2026`,ended:Pd(e,r)}[c],T=m?e.skips??"":"",j=d<f?`The other\
 ${D(f-d,"job")} had changed meanwhile${T}.`:"",q={counting:`${y} so far.`,asking:f?`${e.effect} Jobs that arrive from now on are left alone.`:"",acting:`${D(d,"job")} so far. It goes on while this st\
ays open.`,ended:$?.leavesDoubt?"":h?`It ended before all ${y} were done.`:j}[c];return l`<h2 id="question" aria-live="polite">${E}</h2>
		<${Zt} rows=${S.map(({label:ee,value:Y})=>[ee,l`<bdi>${Y}</bdi>`])} />
		${_&&r.contents.queues.size>0&&l`
			<${yd} contents=${r.contents} total=${f} ofGroup=${!!t.reason} />
		`}
		<p>${q}</p>
		${_&&o}
		${c==="counting"&&l`<progress aria-label="Counted" value=${r.share}></progress>`}
		${c==="acting"&&l`<progress aria-label=${e.done} value=${(d+m)/f}></progress>`}
		${$&&l`<${V} tone="bad">${Oe($.message)}<//>`}
		<div class="actions">
			<button ref=${x} onClick=${c==="acting"?i:s}>
				${c==="acting"?"Stop here":_||c==="counting"?"Cancel":"Close"}
			</button>
			${_&&l`<button class=${e.danger?"danger":"primary"} onClick=${()=>a(e)}>
				${e.verb} ${y}
			</button>`}
		</div>`}var Cd=6,fi=100,Ed=1e3;function Ad(e){return B(e&&oe(se("queues",e,"groups"),{limit:Ed}),Me)}var Nd=e=>`Held for ${ke(C(e)-lt())}`;function Rd({queue:{queue:e,groups:t,limits:n}}){let[o,s]=z(!1),r=Ad(
t>0?e:""),{groups:a=[],total:i=0}=r.data??{},c=a.toSorted((m,h)=>+!!h.held_until-+!!m.held_until).slice(0,o?fi:Cd),f=ie(!1);if(f.current||=t>0||!!n.group_concurrency||!!n.group_rate,!f.current)return null;
let d=i>Cd&&l`<span>${D(i,"group")}</span>
		<button class="link" onClick=${()=>s(!o)}>
			${o?"Show fewer":i>fi?`Show ${M(fi)}`:"Show all"}
		</button>`;return l`<${L} title="Held and largest groups" aside=${d}>
		${t>0&&!r.data?l`<${re} of=${r} />`:c.length===0&&l`<${le} title="No groups now">A group shows while it has jobs to run.<//>`}
		${c.length>0&&l`<${Lb} queue=${e} groups=${c} />`}
	<//>`}function Lb({queue:e,groups:t}){let n=[{title:"Group",cell:({group:o,held_until:s,waits_for:r})=>l`<div class="with-badge">
					<a class="row" href=${A("jobs",{queue:e,group:o})} title=${o}><bdi>${o}</bdi></a>
				</div>
				<p class=${s?"warn":"muted"}>${s?Nd(s):cl(r)}</p>`},{title:"Ready",style:"number w6",cell:({group:o,pending:s})=>l`<${_n} n=${s} label="ready in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"ready"})} />`},{title:xt.reserved,style:"number w6 small",cell:({group:o,reserved:s})=>l`<${_n} n=${s} label="running in ${o}"
				href=${A("jobs",{queue:e,group:o,state:"reserved"})} />`},Be()&&{title:"Actions",style:"buttons w7",cell:o=>l`<${di} queue=${e} group=${o.group} held=${!!o.held_until} style="small" />`}];return l`<${we} label="Groups" columns=${n} rows=${t}
		id=${o=>o.group} />`}function Ld({queue:e,group:t}){let{data:n}=Ad(e);if(n?.queue!==e)return null;let o=n.groups.find(a=>a.group===t),s=o?.held_until,r=!o&&n.groups.length===Ed;return l`${s&&l`<span class="warn">${Nd(
s)}</span>`}
		${r&&l`<span class="muted">Among so many groups, its hold is unknown.</span>`}
		${!s&&l`<${di} queue=${e} group=${t} held=${!1} />`}
		${(s||r)&&l`<${di} queue=${e} group=${t} held />`}`}function di({queue:e,group:t,held:n,style:o}){let s=async()=>(await $e("POST",se("queues",e,"resume"),{group:t}),{text:`Resumed the group ${t}.`});
return n?l`<${Ge} verb="Resume" of="the group ${t}" act=${s} style=${o} />`:l`<${Dn} label="Hold…" of="the group ${t}" style=${o} verb="Hold" act=${async a=>(await $e("POST",se("queues",e,"pause"),{
group:t,for:Number(a.for)}),`The group ${t} is held for ${ke(Number(a.for))}.`)}
			title=${l`Hold the group <bdi>${t}</bdi>`}>
		<p>What runs now will finish. Its other jobs wait, and spend no attempt. The rest of ${e} goes on.</p>
		<${Do} />
	<//>`}function pi(e){let{data:t,problem:n}=B(oe("forecasts",{queue:e}),Me);return o=>o.pending>0&&!n?t?.forecasts.find(s=>s.queue===o.queue):void 0}function qb(e){let t=e<60?5:e<3600?60:600;return ke(Math.max(
Math.round(e/t),1)*t).replaceAll(" ","\xA0")}function mi({outlook:e,clears_in:t,per_minute:n}){switch(e){case"clears":return`clears in about ${qb(t??0)}`;case"grows":return`grows by ${ot(n)} a minute`;case"\
steady":return"hardly changes";case"unserved":return"stays without a worker";case"unknown":return"has no forecast yet";default:return`stays while ${e}`}}var Fb="uplot",Db="u-hz",Ib="u-vt",Wb="u-title",Bb="u-wrap",Hb="u-under",jb="u-over",zb="u-axis",Bo="u-off",Ub="u-select",Vb="u-cursor-x",Jb="u-cursor-y",Gb="u-cursor-pt",Qb="u-legend",Kb="u-live",Yb="\
u-inline",Zb="u-series",Xb="u-marker",qd="u-label",e0="u-value",gr="width",br="height";var Fd="bottom",xs="left",$i="right",Ai="#000",Dd=Ai+"0",hi="mousemove",Id="mousedown",gi="mouseup",Wd="mouseenter",Bd="mouseleave",Hd="dblclick",t0="resize",n0="scroll",jd="change",Tl="dppxchange",Ni="\
--",Es=typeof window<"u",vi=Es?document:null,Ts=Es?window:null,o0=Es?navigator:null,Re,vl;function ki(){let e=devicePixelRatio;Re!=e&&(Re=e,vl&&Si(jd,vl,ki),vl=matchMedia(`(min-resolution: ${Re-.001}d\
ppx) and (max-resolution: ${Re+.001}dppx)`),Ho(jd,vl,ki),Ts.dispatchEvent(new CustomEvent(Tl)))}function en(e,t){if(t!=null){let n=e.classList;!n.contains(t)&&n.add(t)}}function xi(e,t){let n=e.classList;
n.contains(t)&&n.remove(t)}function Ze(e,t,n){e.style[t]=n+"px"}function vn(e,t,n,o){let s=vi.createElement(e);return t!=null&&en(s,t),n?.insertBefore(s,o),s}function fn(e,t){return vn("div",e,t)}var zd=new WeakMap;
function In(e,t,n,o,s){let r="translate("+t+"px,"+n+"px)",a=zd.get(e);r!=a&&(e.style.transform=r,zd.set(e,r),t<0||n<0||t>o||n>s?en(e,Bo):xi(e,Bo))}var Ud=new WeakMap;function Vd(e,t,n){let o=t+n,s=Ud.
get(e);o!=s&&(Ud.set(e,o),e.style.background=t,e.style.borderColor=n)}var Jd=new WeakMap;function Gd(e,t,n,o){let s=t+""+n,r=Jd.get(e);s!=r&&(Jd.set(e,s),e.style.height=n+"px",e.style.width=t+"px",e.style.
marginLeft=o?-t/2+"px":0,e.style.marginTop=o?-n/2+"px":0)}var Ri={passive:!0},s0={...Ri,capture:!0};function Ho(e,t,n,o){t.addEventListener(e,n,o?s0:Ri)}function Si(e,t,n,o){t.removeEventListener(e,n,
Ri)}Es&&ki();function kn(e,t,n,o){let s;n=n||0,o=o||t.length-1;let r=o<=2147483647;for(;o-n>1;)s=r?n+o>>1:tn((n+o)/2),t[s]<e?n=s:o=s;return e-t[n]<=t[o]-e?n:o}function vp(e){return(n,o,s)=>{let r=-1,a=-1;
for(let i=o;i<=s;i++)if(e(n[i])){r=i;break}for(let i=s;i>=o;i--)if(e(n[i])){a=i;break}return[r,a]}}var kp=e=>e!=null,xp=e=>e!=null&&e>0,Pl=vp(kp),r0=vp(xp);function l0(e,t,n,o=0,s=!1){let r=s?r0:Pl,a=s?
xp:kp;[t,n]=r(e,t,n);let i=e[t],c=e[t];if(t>-1)if(o==1)i=e[t],c=e[n];else if(o==-1)i=e[n],c=e[t];else for(let f=t;f<=n;f++){let d=e[f];a(d)&&(d<i?i=d:d>c&&(c=d))}return[i??je,c??-je]}function Cl(e,t,n,o){
let s=Yd(e),r=Yd(t);e==t&&(s==-1?(e*=n,t/=n):(e/=n,t*=n));let a=n==10?Yn:Sp,i=s==1?tn:dn,c=r==1?dn:tn,f=i(a(ht(e))),d=c(a(ht(t))),m=Os(n,f),h=Os(n,d);return n==10&&(f<0&&(m=ze(m,-f)),d<0&&(h=ze(h,-d))),
o||n==2?(e=m*s,t=h*r):(e=Pp(e,m),t=El(t,h)),[e,t]}function Li(e,t,n,o){let s=Cl(e,t,n,o);return e==0&&(s[0]=0),t==0&&(s[1]=0),s}var qi=.1,Qd={mode:3,pad:qi},wr={pad:0,soft:null,mode:0},a0={min:wr,max:wr};
function Ol(e,t,n,o){return Al(n)?Kd(e,t,n):(wr.pad=n,wr.soft=o?0:null,wr.mode=o?3:0,Kd(e,t,a0))}function Ae(e,t){return e??t}function i0(e,t,n){for(t=Ae(t,0),n=Ae(n,e.length-1);t<=n;){if(e[t]!=null)return!0;
t++}return!1}function Kd(e,t,n){let o=n.min,s=n.max,r=Ae(o.pad,0),a=Ae(s.pad,0),i=Ae(o.hard,-je),c=Ae(s.hard,je),f=Ae(o.soft,je),d=Ae(s.soft,-je),m=Ae(o.mode,0),h=Ae(s.mode,0),$=t-e,y=Yn($),_=Wt(ht(e),
ht(t)),k=Yn(_),S=ht(k-y);($<1e-24||S>10)&&($=0,(e==0||t==0)&&($=1e-24,m==2&&f!=je&&(r=0),h==2&&d!=-je&&(a=0)));let x=$||_||1e3,E=Yn(x),T=Os(10,tn(E)),j=x*($==0?e==0?.1:1:r),q=ze(Pp(e-j,T/10),24),ee=e>=
f&&(m==1||m==3&&q<=f||m==2&&q>=f)?f:je,Y=Wt(i,q<ee&&e>=ee?ee:xn(ee,q)),he=x*($==0?t==0?.1:1:a),Z=ze(El(t+he,T/10),24),R=t<=d&&(h==1||h==3&&Z>=d||h==2&&Z<=d)?d:-je,X=xn(c,Z>R&&t<=R?R:Wt(R,Z));return Y==
X&&Y==0&&(X=100),[Y,X]}var c0=new Intl.NumberFormat(Es?o0.language:"en-US"),Fi=e=>c0.format(e),nn=Math,Sl=nn.PI,ht=nn.abs,tn=nn.floor,$t=nn.round,dn=nn.ceil,xn=nn.min,Wt=nn.max,Os=nn.pow,Yd=nn.sign,Yn=nn.
log10,Sp=nn.log2,u0=(e,t=1)=>nn.sinh(e)*t,bi=(e,t=1)=>nn.asinh(e/t),je=1/0;function Zd(e){return(Yn((e^e>>31)-(e>>31))|0)+1}function Ti(e,t,n){return xn(Wt(e,t),n)}function Tp(e){return typeof e=="fun\
ction"}function xe(e){return Tp(e)?e:()=>e}var f0=()=>{},Op=e=>e,Mp=(e,t)=>t,d0=e=>null,Xd=e=>!0,ep=(e,t)=>e==t,p0=/\.\d*?(?=9{6,}|0{6,})/gm,jo=e=>{if(Ep(e)||$o.has(e))return e;let t=`${e}`,n=t.match(
p0);if(n==null)return e;let o=n[0].length-1;if(t.indexOf("e-")!=-1){let[s,r]=t.split("e");return+`${jo(s)}e${r}`}return ze(e,o)};function Io(e,t){return jo(ze(jo(e/t))*t)}function El(e,t){return jo(dn(
jo(e/t))*t)}function Pp(e,t){return jo(tn(jo(e/t))*t)}function ze(e,t=0){if(Ep(e))return e;let n=10**t,o=e*n*(1+Number.EPSILON);return $t(o)/n}var $o=new Map;function Cp(e){return((""+e).split(".")[1]||
"").length}function vr(e,t,n,o){let s=[],r=o.map(Cp);for(let a=t;a<n;a++){let i=ht(a),c=ze(Os(e,a),i);for(let f=0;f<o.length;f++){let d=e==10?+`${o[f]}e${a}`:o[f]*c,m=(a>=0?0:i)+(a>=r[f]?0:r[f]),h=e==
10?d:ze(d,m);s.push(h),$o.set(h,m)}}return s}var yr={},Di=[],Ms=[null,null],mo=Array.isArray,Ep=Number.isInteger,m0=e=>e===void 0;function tp(e){return typeof e=="string"}function Al(e){let t=!1;if(e!=
null){let n=e.constructor;t=n==null||n==Object}return t}function $0(e){return e!=null&&typeof e=="object"}var h0=Object.getPrototypeOf(Uint8Array),Ap="__proto__";function Ps(e,t=Al){let n;if(mo(e)){let o=e.
find(s=>s!=null);if(mo(o)||t(o)){n=Array(e.length);for(let s=0;s<e.length;s++)n[s]=Ps(e[s],t)}else n=e.slice()}else if(e instanceof h0)n=e.slice();else if(t(e)){n={};for(let o in e)o!=Ap&&(n[o]=Ps(e[o],
t))}else n=e;return n}function dt(e){let t=arguments;for(let n=1;n<t.length;n++){let o=t[n];for(let s in o)s!=Ap&&(Al(e[s])?dt(e[s],Ps(o[s])):e[s]=Ps(o[s]))}return e}var g0=0,b0=1,_0=2;function w0(e,t,n){
for(let o=0,s,r=-1;o<t.length;o++){let a=t[o];if(a>r){for(s=a-1;s>=0&&e[s]==null;)e[s--]=null;for(s=a+1;s<n&&e[s]==null;)e[r=s++]=null}}}function y0(e,t){if(x0(e)){let a=e[0].slice();for(let i=1;i<e.length;i++)
a.push(...e[i].slice(1));return S0(a[0])||(a=k0(a)),a}let n=new Set;for(let a=0;a<e.length;a++){let c=e[a][0],f=c.length;for(let d=0;d<f;d++)n.add(c[d])}let o=[Array.from(n).sort((a,i)=>a-i)],s=o[0].length,
r=new Map;for(let a=0;a<s;a++)r.set(o[0][a],a);for(let a=0;a<e.length;a++){let i=e[a],c=i[0];for(let f=1;f<i.length;f++){let d=i[f],m=Array(s).fill(void 0),h=t?t[a][f]:b0,$=[];for(let y=0;y<d.length;y++){
let _=d[y],k=r.get(c[y]);_===null?h!=g0&&(m[k]=_,h==_0&&$.push(k)):m[k]=_}w0(m,$,s),o.push(m)}}return o}var v0=typeof queueMicrotask>"u"?e=>Promise.resolve().then(e):queueMicrotask;function k0(e){let t=e[0],
n=t.length,o=Array(n);for(let r=0;r<o.length;r++)o[r]=r;o.sort((r,a)=>t[r]-t[a]);let s=[];for(let r=0;r<e.length;r++){let a=e[r],i=Array(n);for(let c=0;c<n;c++)i[c]=a[o[c]];s.push(i)}return s}function x0(e){
let t=e[0][0],n=t.length;for(let o=1;o<e.length;o++){let s=e[o][0];if(s.length!=n)return!1;if(s!=t){for(let r=0;r<n;r++)if(s[r]!=t[r])return!1}}return!0}function S0(e,t=100){let n=e.length;if(n<=1)return!0;
let o=0,s=n-1;for(;o<=s&&e[o]==null;)o++;for(;s>=o&&e[s]==null;)s--;if(s<=o)return!0;let r=Wt(1,tn((s-o+1)/t));for(let a=e[o],i=o+r;i<=s;i+=r){let c=e[i];if(c!=null){if(c<=a)return!1;a=c}}return!0}var Np=[
"January","February","March","April","May","June","July","August","September","October","November","December"],Rp=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Lp(e){
return e.slice(0,3)}var T0=Rp.map(Lp),O0=Np.map(Lp),M0={MMMM:Np,MMM:O0,WWWW:Rp,WWW:T0};function hr(e){return(e<10?"0":"")+e}function P0(e){return(e<10?"00":e<100?"0":"")+e}var C0={YYYY:e=>e.getFullYear(),
YY:e=>(e.getFullYear()+"").slice(2),MMMM:(e,t)=>t.MMMM[e.getMonth()],MMM:(e,t)=>t.MMM[e.getMonth()],MM:e=>hr(e.getMonth()+1),M:e=>e.getMonth()+1,DD:e=>hr(e.getDate()),D:e=>e.getDate(),WWWW:(e,t)=>t.WWWW[e.
getDay()],WWW:(e,t)=>t.WWW[e.getDay()],HH:e=>hr(e.getHours()),H:e=>e.getHours(),h:e=>{let t=e.getHours();return t==0?12:t>12?t-12:t},AA:e=>e.getHours()>=12?"PM":"AM",aa:e=>e.getHours()>=12?"pm":"am",a:e=>e.
getHours()>=12?"p":"a",mm:e=>hr(e.getMinutes()),m:e=>e.getMinutes(),ss:e=>hr(e.getSeconds()),s:e=>e.getSeconds(),fff:e=>P0(e.getMilliseconds())};function Ii(e,t){t=t||M0;let n=[],o=/\{([a-z]+)\}|[^{]+/gi,
s;for(;s=o.exec(e);)n.push(s[0][0]=="{"?C0[s[1]]:s[0]);return r=>{let a="";for(let i=0;i<n.length;i++)a+=typeof n[i]=="string"?n[i]:n[i](r,t);return a}}var E0=new Intl.DateTimeFormat().resolvedOptions().
timeZone;function A0(e,t){let n;return t=="UTC"||t=="Etc/UTC"?n=new Date(+e+e.getTimezoneOffset()*6e4):t==E0?n=e:(n=new Date(e.toLocaleString("en-US",{timeZone:t})),n.setMilliseconds(e.getMilliseconds())),
n}var qp=e=>e%1==0,Ml=[1,2,2.5,5],N0=vr(10,-32,0,Ml),Fp=vr(10,0,32,Ml),R0=Fp.filter(qp),Wo=N0.concat(Fp),Wi=`
`,Dp="{YYYY}",np=Wi+Dp,Ip="{M}/{D}",_r=Wi+Ip,kl=_r+"/{YY}",Wp="{aa}",L0="{h}:{mm}",Ss=L0+Wp,op=Wi+Ss,sp=":{ss}",qe=null;function Bp(e){let t=e*1e3,n=t*60,o=n*60,s=o*24,r=s*30,a=s*365,c=(e==1?vr(10,0,3,
Ml).filter(qp):vr(10,-3,0,Ml)).concat([t,t*5,t*10,t*15,t*30,n,n*5,n*10,n*15,n*30,o,o*2,o*3,o*4,o*6,o*8,o*12,s,s*2,s*3,s*4,s*5,s*6,s*7,s*8,s*9,s*10,s*15,r,r*2,r*3,r*4,r*6,a,a*2,a*5,a*10,a*25,a*50,a*100]),
f=[[a,Dp,qe,qe,qe,qe,qe,qe,1],[s*28,"{MMM}",np,qe,qe,qe,qe,qe,1],[s,Ip,np,qe,qe,qe,qe,qe,1],[o,"{h}"+Wp,kl,qe,_r,qe,qe,qe,1],[n,Ss,kl,qe,_r,qe,qe,qe,1],[t,sp,kl+" "+Ss,qe,_r+" "+Ss,qe,op,qe,1],[e,sp+"\
.{fff}",kl+" "+Ss,qe,_r+" "+Ss,qe,op,qe,1]];function d(m){return(h,$,y,_,k,S)=>{let x=[],E=k>=a,T=k>=r&&k<a,j=m(y),q=ze(j*e,3),ee=_i(j.getFullYear(),E?0:j.getMonth(),T||E?1:j.getDate()),Y=ze(ee*e,3);if(T||
E){let he=T?k/r:0,Z=E?k/a:0,R=q==Y?q:ze(_i(ee.getFullYear()+Z,ee.getMonth()+he,1)*e,3),X=new Date($t(R/e)),I=X.getFullYear(),ne=X.getMonth();for(let K=0;R<=_;K++){let Se=_i(I+Z*K,ne+he*K,1),Q=Se-m(ze(
Se*e,3));R=ze((+Se+Q)*e,3),R<=_&&x.push(R)}}else{let he=k>=s?s:k,Z=tn(y)-tn(q),R=Y+Z+El(q-Y,he);x.push(R);let X=m(R),I=X.getHours()+X.getMinutes()/n+X.getSeconds()/o,ne=k/o,K=h.axes[$]._space,Se=S/K;for(;R=
ze(R+k,e==1?0:3),!(R>_);)if(ne>1){let Q=tn(ze(I+ne,6))%24,Pe=m(R).getHours()-Q;Pe>1&&(Pe=-1),R-=Pe*o,I=(I+ne)%24;let Fe=x[x.length-1];ze((R-Fe)/k,3)*Se>=.7&&x.push(R)}else x.push(R)}return x}}return[c,
f,d]}var[q0,F0,D0]=Bp(1),[I0,W0,B0]=Bp(.001);vr(2,-53,53,[1]);function rp(e,t){return e.map(n=>n.map((o,s)=>s==0||s==8||o==null?o:t(s==1||n[8]==0?o:n[1]+o)))}function lp(e,t){return(n,o,s,r,a)=>{let i=t.
find(y=>a>=y[0])||t[t.length-1],c,f,d,m,h,$;return o.map(y=>{let _=e(y),k=_.getFullYear(),S=_.getMonth(),x=_.getDate(),E=_.getHours(),T=_.getMinutes(),j=_.getSeconds(),q=k!=c&&i[2]||S!=f&&i[3]||x!=d&&
i[4]||E!=m&&i[5]||T!=h&&i[6]||j!=$&&i[7]||i[1];return c=k,f=S,d=x,m=E,h=T,$=j,q(_)})}}function H0(e,t){let n=Ii(t);return(o,s,r,a,i)=>s.map(c=>n(e(c)))}function _i(e,t,n){return new Date(e,t,n)}function ap(e,t){
return t(e)}var j0="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function ip(e,t){return(n,o,s,r)=>r==null?Ni:t(e(o))}function z0(e,t){let n=e.series[t];return n.width?n.stroke(e,t):n.points.width?n.points.stroke(e,
t):null}function U0(e,t){return e.series[t].fill(e,t)}var V0={show:!0,live:!0,isolate:!1,mount:f0,markers:{show:!0,width:2,stroke:z0,fill:U0,dash:"solid"},idx:null,idxs:null,values:[]};function J0(e,t){
let n=e.cursor.points,o=fn(),s=n.size(e,t);Ze(o,gr,s),Ze(o,br,s);let r=s/-2;Ze(o,"marginLeft",r),Ze(o,"marginTop",r);let a=n.width(e,t,s);return a&&Ze(o,"borderWidth",a),o}function G0(e,t){let n=e.series[t].
points;return n._fill||n._stroke}function Q0(e,t){let n=e.series[t].points;return n._stroke||n._fill}function K0(e,t){return e.series[t].points.size}var wi=[0,0];function Y0(e,t,n){return wi[0]=t,wi[1]=
n,wi}function xl(e,t,n,o=!0){return s=>{s.button==0&&(!o||s.target==t)&&n(s)}}function yi(e,t,n,o=!0){return s=>{(!o||s.target==t)&&n(s)}}var Z0={show:!0,x:!0,y:!0,lock:!1,move:Y0,points:{one:!1,show:J0,
size:K0,width:0,stroke:Q0,fill:G0},bind:{mousedown:xl,mouseup:xl,click:xl,dblclick:xl,mousemove:yi,mouseleave:yi,mouseenter:yi},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(e,t)=>{t.stopPropagation(),
t.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(e,t,n,o,s)=>o-s,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Hp={show:!0,
stroke:"rgba(0,0,0,0.07)",width:2},Bi=dt({},Hp,{filter:Mp}),jp=dt({},Bi,{size:10}),zp=dt({},Hp,{show:!1}),Hi='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", s\
ans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Up="bold "+Hi,Vp=1.5,cp={show:!0,scale:"x",stroke:Ai,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Up,
side:2,grid:Bi,ticks:jp,border:zp,font:Hi,lineGap:Vp,rotate:0},X0="Value",e_="Time",up={show:!0,scale:"x",auto:!1,sorted:1,min:je,max:-je,idxs:[]};function t_(e,t,n,o,s){return t.map(r=>r==null?"":Fi(
r))}function n_(e,t,n,o,s,r,a){let i=[],c=$o.get(s)||0;n=a?n:ze(El(n,s),c);for(let f=n;f<=o;f=ze(f+s,c))i.push(Object.is(f,-0)?0:f);return i}function Oi(e,t,n,o,s,r,a){let i=[],c=e.scales[e.axes[t].scale].
log,f=c==10?Yn:Sp,d=tn(f(n));s=Os(c,d),c==10&&(s=Wo[kn(s,Wo)]);let m=n,h=s*c;c==10&&(h=Wo[kn(h,Wo)]);do i.push(m),m=m+s,c==10&&!$o.has(m)&&(m=ze(m,$o.get(s))),m>=h&&(s=m,h=s*c,c==10&&(h=Wo[kn(h,Wo)]));while(m<=
o);return i}function o_(e,t,n,o,s,r,a){let c=e.scales[e.axes[t].scale].asinh,f=o>c?Oi(e,t,Wt(c,n),o,s):[c],d=o>=0&&n<=0?[0]:[];return(n<-c?Oi(e,t,Wt(c,-o),-n,s):[c]).reverse().map(h=>-h).concat(d,f)}var Jp=/./,
s_=/[12357]/,r_=/[125]/,fp=/1/,Mi=(e,t,n,o)=>e.map((s,r)=>t==4&&s==0||r%o==0&&n.test(s.toExponential()[s<0?1:0])?s:null);function l_(e,t,n,o,s){let r=e.axes[n],a=r.scale,i=e.scales[a],c=e.valToPos,f=r.
_space,d=c(10,a),m=c(9,a)-d>=f?Jp:c(7,a)-d>=f?s_:c(5,a)-d>=f?r_:fp;if(m==fp){let h=ht(c(1,a)-d);if(h<f)return Mi(t.slice().reverse(),i.distr,m,dn(f/h)).reverse()}return Mi(t,i.distr,m,1)}function a_(e,t,n,o,s){
let r=e.axes[n],a=r.scale,i=r._space,c=e.valToPos,f=ht(c(1,a)-c(2,a));return f<i?Mi(t.slice().reverse(),3,Jp,dn(i/f)).reverse():t}function i_(e,t,n,o){return o==null?Ni:t==null?"":Fi(t)}var dp={show:!0,
scale:"y",stroke:Ai,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Up,side:3,grid:Bi,ticks:jp,border:zp,font:Hi,lineGap:Vp,rotate:0};function c_(e,t){let n=3+(e||1)*2;return ze(n*t,
3)}function u_(e,t){let{scale:n,idxs:o}=e.series[0],s=e._data[0],r=e.valToPos(s[o[0]],n,!0),a=e.valToPos(s[o[1]],n,!0),i=ht(a-r),c=e.series[t],f=i/(c.points.space*Re);return o[1]-o[0]<=f}var pp={scale:null,
auto:!0,sorted:0,min:je,max:-je},Gp=(e,t,n,o,s)=>s,mp={show:!0,auto:!0,sorted:0,gaps:Gp,alpha:1,facets:[dt({},pp,{scale:"x"}),dt({},pp,{scale:"y"})]},$p={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,
gaps:Gp,alpha:1,points:{show:u_,filter:null},values:null,min:je,max:-je,idxs:[],path:null,clip:null};function f_(e,t,n,o,s){return n/10}var Qp={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,
dir:1,ori:0},d_=dt({},Qp,{time:!1,ori:1}),hp={};function Kp(e,t){let n=hp[e];return n||(n={key:e,plots:[],sub(o){n.plots.push(o)},unsub(o){n.plots=n.plots.filter(s=>s!=o)},pub(o,s,r,a,i,c,f){for(let d=0;d<
n.plots.length;d++)n.plots[d]!=s&&n.plots[d].pub(o,s,r,a,i,c,f)}},e!=null&&(hp[e]=n)),n}var Cs=1,Pi=2;function zo(e,t,n){let o=e.mode,s=e.series[t],r=o==2?e._data[t]:e._data,a=e.scales,i=e.bbox,c=r[0],
f=o==2?r[1]:r[t],d=o==2?a[s.facets[0].scale]:a[e.series[0].scale],m=o==2?a[s.facets[1].scale]:a[s.scale],h=i.left,$=i.top,y=i.width,_=i.height,k=e.valToPosH,S=e.valToPosV;return d.ori==0?n(s,c,f,d,m,k,
S,h,$,y,_,Rl,As,ql,Zp,em):n(s,c,f,d,m,S,k,$,h,_,y,Ll,Ns,Ui,Xp,tm)}function ji(e,t){let n=0,o=0,s=Ae(e.bands,Di);for(let r=0;r<s.length;r++){let a=s[r];a.series[0]==t?n=a.dir:a.series[1]==t&&(a.dir==1?
o|=1:o|=2)}return[n,o==1?-1:o==2?1:o==3?2:0]}function p_(e,t,n,o,s){let r=e.mode,a=e.series[t],i=r==2?a.facets[1].scale:a.scale,c=e.scales[i];return s==-1?c.min:s==1?c.max:c.distr==3?c.dir==1?c.min:c.
max:0}function Zn(e,t,n,o,s,r){return zo(e,t,(a,i,c,f,d,m,h,$,y,_,k)=>{let S=a.pxRound,x=f.dir*(f.ori==0?1:-1),E=f.ori==0?As:Ns,T,j;x==1?(T=n,j=o):(T=o,j=n);let q=S(m(i[T],f,_,$)),ee=S(h(c[T],d,k,y)),
Y=S(m(i[j],f,_,$)),he=S(h(r==1?d.max:d.min,d,k,y)),Z=new Path2D(s);return E(Z,Y,he),E(Z,q,he),E(Z,q,ee),Z})}function Nl(e,t,n,o,s,r){let a=null;if(e.length>0){a=new Path2D;let i=t==0?ql:Ui,c=n;for(let m=0;m<
e.length;m++){let h=e[m];if(h[1]>h[0]){let $=h[0]-c;$>0&&i(a,c,o,$,o+r),c=h[1]}}let f=n+s-c,d=10;f>0&&i(a,c,o-d/2,f,o+r+d)}return a}function m_(e,t,n){let o=e[e.length-1];o&&o[0]==t?o[1]=n:e.push([t,n])}
function zi(e,t,n,o,s,r,a){let i=[],c=e.length;for(let f=s==1?n:o;f>=n&&f<=o;f+=s)if(t[f]===null){let m=f,h=f;if(s==1)for(;++f<=o&&t[f]===null;)h=f;else for(;--f>=n&&t[f]===null;)h=f;let $=r(e[m]),y=h==
m?$:r(e[h]),_=m-s;$=a<=0&&_>=0&&_<c?r(e[_]):$;let S=h+s;y=a>=0&&S>=0&&S<c?r(e[S]):y,y>=$&&i.push([$,y])}return i}function gp(e){return e==0?Op:e==1?$t:t=>Io(t,e)}function Yp(e){let t=e==0?Rl:Ll,n=e==0?
(s,r,a,i,c,f)=>{s.arcTo(r,a,i,c,f)}:(s,r,a,i,c,f)=>{s.arcTo(a,r,c,i,f)},o=e==0?(s,r,a,i,c)=>{s.rect(r,a,i,c)}:(s,r,a,i,c)=>{s.rect(a,r,c,i)};return(s,r,a,i,c,f=0,d=0)=>{f==0&&d==0?o(s,r,a,i,c):(f=xn(f,
i/2,c/2),d=xn(d,i/2,c/2),t(s,r+f,a),n(s,r+i,a,r+i,a+c,f),n(s,r+i,a+c,r,a+c,d),n(s,r,a+c,r,a,d),n(s,r,a,r+i,a,f),s.closePath())}}var Rl=(e,t,n)=>{e.moveTo(t,n)},Ll=(e,t,n)=>{e.moveTo(n,t)},As=(e,t,n)=>{
e.lineTo(t,n)},Ns=(e,t,n)=>{e.lineTo(n,t)},ql=Yp(0),Ui=Yp(1),Zp=(e,t,n,o,s,r)=>{e.arc(t,n,o,s,r)},Xp=(e,t,n,o,s,r)=>{e.arc(n,t,o,s,r)},em=(e,t,n,o,s,r,a)=>{e.bezierCurveTo(t,n,o,s,r,a)},tm=(e,t,n,o,s,r,a)=>{
e.bezierCurveTo(n,t,s,o,a,r)};function nm(e){return(t,n,o,s,r)=>zo(t,n,(a,i,c,f,d,m,h,$,y,_,k)=>{let{pxRound:S,points:x}=a,E,T;f.ori==0?(E=Rl,T=Zp):(E=Ll,T=Xp);let j=ze(x.width*Re,3),q=(x.size-x.width)/
2*Re,ee=ze(q*2,3),Y=new Path2D,he=new Path2D,{left:Z,top:R,width:X,height:I}=t.bbox;ql(he,Z-ee,R-ee,X+ee*2,I+ee*2);let ne=K=>{if(c[K]!=null){let Se=S(m(i[K],f,_,$)),Q=S(h(c[K],d,k,y));E(Y,Se+q,Q),T(Y,
Se,Q,q,0,Sl*2)}};if(r)r.forEach(ne);else for(let K=o;K<=s;K++)ne(K);return{stroke:j>0?Y:null,fill:Y,clip:he,flags:Cs|Pi}})}function om(e){return(t,n,o,s,r,a)=>{o!=s&&(r!=o&&a!=o&&e(t,n,o),r!=s&&a!=s&&
e(t,n,s),e(t,n,a))}}var $_=om(As),h_=om(Ns);function sm(e){let t=Ae(e?.alignGaps,0);return(n,o,s,r)=>zo(n,o,(a,i,c,f,d,m,h,$,y,_,k)=>{[s,r]=Pl(c,s,r);let S=a.pxRound,x=I=>S(m(I,f,_,$)),E=I=>S(h(I,d,k,
y)),T,j;f.ori==0?(T=As,j=$_):(T=Ns,j=h_);let q=f.dir*(f.ori==0?1:-1),ee={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:Cs},Y=ee.stroke,he=!1;if(r-s>=_*4){let I=J=>n.posToVal(J,f.key,
!0),ne=null,K=null,Se,Q,Bt,Xe=x(i[q==1?s:r]),Pe=x(i[s]),Fe=x(i[r]),be=I(q==1?Pe+1:Fe-1);for(let J=q==1?s:r;J>=s&&J<=r;J+=q){let pt=i[J],et=(q==1?pt<be:pt>be)?Xe:x(pt),Le=c[J];et==Xe?Le!=null?(Q=Le,ne==
null?(T(Y,et,E(Q)),Se=ne=K=Q):Q<ne?ne=Q:Q>K&&(K=Q)):Le===null&&(he=!0):(ne!=null&&j(Y,Xe,E(ne),E(K),E(Se),E(Q)),Le!=null?(Q=Le,T(Y,et,E(Q)),ne=K=Se=Q):(ne=K=null,Le===null&&(he=!0)),Xe=et,be=I(Xe+q))}
ne!=null&&ne!=K&&Bt!=Xe&&j(Y,Xe,E(ne),E(K),E(Se),E(Q))}else for(let I=q==1?s:r;I>=s&&I<=r;I+=q){let ne=c[I];ne===null?he=!0:ne!=null&&T(Y,x(i[I]),E(ne))}let[R,X]=ji(n,o);if(a.fill!=null||R!=0){let I=ee.
fill=new Path2D(Y),ne=a.fillTo(n,o,a.min,a.max,R),K=E(ne),Se=x(i[s]),Q=x(i[r]);q==-1&&([Q,Se]=[Se,Q]),T(I,Q,K),T(I,Se,K)}if(!a.spanGaps){let I=[];he&&I.push(...zi(i,c,s,r,q,x,t)),ee.gaps=I=a.gaps(n,o,
s,r,I),ee.clip=Nl(I,f.ori,$,y,_,k)}return X!=0&&(ee.band=X==2?[Zn(n,o,s,r,Y,-1),Zn(n,o,s,r,Y,1)]:Zn(n,o,s,r,Y,X)),ee})}function g_(e){let t=Ae(e.align,1),n=Ae(e.ascDesc,!1),o=Ae(e.alignGaps,0),s=Ae(e.
extend,!1);return(r,a,i,c)=>zo(r,a,(f,d,m,h,$,y,_,k,S,x,E)=>{[i,c]=Pl(m,i,c);let T=f.pxRound,{left:j,width:q}=r.bbox,ee=Pe=>T(y(Pe,h,x,k)),Y=Pe=>T(_(Pe,$,E,S)),he=h.ori==0?As:Ns,Z={stroke:new Path2D,fill:null,
clip:null,band:null,gaps:null,flags:Cs},R=Z.stroke,X=h.dir*(h.ori==0?1:-1),I=Y(m[X==1?i:c]),ne=ee(d[X==1?i:c]),K=ne,Se=ne;s&&t==-1&&(Se=j,he(R,Se,I)),he(R,ne,I);for(let Pe=X==1?i:c;Pe>=i&&Pe<=c;Pe+=X){
let Fe=m[Pe];if(Fe==null)continue;let be=ee(d[Pe]),J=Y(Fe);t==1?he(R,be,I):he(R,K,J),he(R,be,J),I=J,K=be}let Q=K;s&&t==1&&(Q=j+q,he(R,Q,I));let[Bt,Xe]=ji(r,a);if(f.fill!=null||Bt!=0){let Pe=Z.fill=new Path2D(
R),Fe=f.fillTo(r,a,f.min,f.max,Bt),be=Y(Fe);he(Pe,Q,be),he(Pe,Se,be)}if(!f.spanGaps){let Pe=[];Pe.push(...zi(d,m,i,c,X,ee,o));let Fe=f.width*Re/2,be=n||t==1?Fe:-Fe,J=n||t==-1?-Fe:Fe;Pe.forEach(pt=>{pt[0]+=
be,pt[1]+=J}),Z.gaps=Pe=f.gaps(r,a,i,c,Pe),Z.clip=Nl(Pe,h.ori,k,S,x,E)}return Xe!=0&&(Z.band=Xe==2?[Zn(r,a,i,c,R,-1),Zn(r,a,i,c,R,1)]:Zn(r,a,i,c,R,Xe)),Z})}function bp(e,t,n,o,s,r,a=je){if(e.length>1){
let i=null;for(let c=0,f=1/0;c<e.length;c++)if(t[c]!==void 0){if(i!=null){let d=ht(e[c]-e[i]);d<f&&(f=d,a=ht(n(e[c],o,s,r)-n(e[i],o,s,r)))}i=c}}return a}function b_(e){e=e||yr;let t=Ae(e.size,[.6,je,1]),
n=e.align||0,o=e.gap||0,s=e.radius;s=s==null?[0,0]:typeof s=="number"?[s,0]:s;let r=xe(s),a=1-t[0],i=Ae(t[1],je),c=Ae(t[2],1),f=Ae(e.disp,yr),d=Ae(e.each,$=>{}),{fill:m,stroke:h}=f;return($,y,_,k)=>zo(
$,y,(S,x,E,T,j,q,ee,Y,he,Z,R)=>{let X=S.pxRound,I=n,ne=o*Re,K=i*Re,Se=c*Re,Q,Bt;T.ori==0?[Q,Bt]=r($,y):[Bt,Q]=r($,y);let Xe=T.dir*(T.ori==0?1:-1),Pe=T.ori==0?ql:Ui,Fe=T.ori==0?d:(H,Ue,mt,Go,bo,Tn,_o)=>{
d(H,Ue,mt,bo,Go,_o,Tn)},be=Ae($.bands,Di).find(H=>H.series[0]==y),J=be!=null?be.dir:0,pt=S.fillTo($,y,S.min,S.max,J),Nt=X(ee(pt,j,R,he)),et,Le,pn,Vt=Z,rt=X(S.width*Re),Sn=!1,Bn=null,on=null,no=null,Uo=null;
m!=null&&(rt==0||h!=null)&&(Sn=!0,Bn=m.values($,y,_,k),on=new Map,new Set(Bn).forEach(H=>{H!=null&&on.set(H,new Path2D)}),rt>0&&(no=h.values($,y,_,k),Uo=new Map,new Set(no).forEach(H=>{H!=null&&Uo.set(
H,new Path2D)})));let{x0:Vo,size:Ws}=f;if(Vo!=null&&Ws!=null){I=1,x=Vo.values($,y,_,k),Vo.unit==2&&(x=x.map(mt=>$.posToVal(Y+mt*Z,T.key,!0)));let H=Ws.values($,y,_,k);Ws.unit==2?Le=H[0]*Z:Le=q(H[0],T,
Z,Y)-q(0,T,Z,Y),Vt=bp(x,E,q,T,Z,Y,Vt),pn=Vt-Le+ne}else Vt=bp(x,E,q,T,Z,Y,Vt),pn=Vt*a+ne,Le=Vt-pn;pn<1&&(pn=0),rt>=Le/2&&(rt=0),pn<5&&(X=Op);let xr=pn>0,ho=Vt-pn-(xr?rt:0);Le=X(Ti(ho,Se,K)),et=(I==0?Le/
2:I==Xe?0:Le)-I*Xe*((I==0?ne/2:0)+(xr?rt/2:0));let Rt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},Jo=Sn?null:new Path2D,Hn=null;if(be!=null)Hn=$.data[be.series[1]];else{let{y0:H,y1:Ue}=f;
H!=null&&Ue!=null&&(E=Ue.values($,y,_,k),Hn=H.values($,y,_,k))}let go=Q*Le,me=Bt*Le;for(let H=Xe==1?_:k;H>=_&&H<=k;H+=Xe){let Ue=E[H];if(Ue==null)continue;if(Hn!=null){let Ht=Hn[H]??0;if(Ue-Ht==0)continue;
Nt=ee(Ht,j,R,he)}let mt=T.distr!=2||f!=null?x[H]:H,Go=q(mt,T,Z,Y),bo=ee(Ae(Ue,pt),j,R,he),Tn=X(Go-et),_o=X(Wt(bo,Nt)),Jt=X(xn(bo,Nt)),sn=_o-Jt;if(Ue!=null){let Ht=Ue<0?me:go,mn=Ue<0?go:me;Sn?(rt>0&&no[H]!=
null&&Pe(Uo.get(no[H]),Tn,Jt+tn(rt/2),Le,Wt(0,sn-rt),Ht,mn),Bn[H]!=null&&Pe(on.get(Bn[H]),Tn,Jt+tn(rt/2),Le,Wt(0,sn-rt),Ht,mn)):Pe(Jo,Tn,Jt+tn(rt/2),Le,Wt(0,sn-rt),Ht,mn),Fe($,y,H,Tn-rt/2,Jt,Le+rt,sn)}}
return rt>0?Rt.stroke=Sn?Uo:Jo:Sn||(Rt._fill=S.width==0?S._fill:S._stroke??S._fill,Rt.width=0),Rt.fill=Sn?on:Jo,Rt})}function __(e,t){let n=Ae(t?.alignGaps,0);return(o,s,r,a)=>zo(o,s,(i,c,f,d,m,h,$,y,_,k,S)=>{
[r,a]=Pl(f,r,a);let x=i.pxRound,E=Q=>x(h(Q,d,k,y)),T=Q=>x($(Q,m,S,_)),j,q,ee;d.ori==0?(j=Rl,ee=As,q=em):(j=Ll,ee=Ns,q=tm);let Y=d.dir*(d.ori==0?1:-1),he=E(c[Y==1?r:a]),Z=he,R=[],X=[];for(let Q=Y==1?r:
a;Q>=r&&Q<=a;Q+=Y)if(f[Q]!=null){let Xe=c[Q],Pe=E(Xe);R.push(Z=Pe),X.push(T(f[Q]))}let I={stroke:e(R,X,j,ee,q,x),fill:null,clip:null,band:null,gaps:null,flags:Cs},ne=I.stroke,[K,Se]=ji(o,s);if(i.fill!=
null||K!=0){let Q=I.fill=new Path2D(ne),Bt=i.fillTo(o,s,i.min,i.max,K),Xe=T(Bt);ee(Q,Z,Xe),ee(Q,he,Xe)}if(!i.spanGaps){let Q=[];Q.push(...zi(c,f,r,a,Y,E,n)),I.gaps=Q=i.gaps(o,s,r,a,Q),I.clip=Nl(Q,d.ori,
y,_,k,S)}return Se!=0&&(I.band=Se==2?[Zn(o,s,r,a,ne,-1),Zn(o,s,r,a,ne,1)]:Zn(o,s,r,a,ne,Se)),I})}function w_(e){return __(y_,e)}function y_(e,t,n,o,s,r){let a=e.length;if(a<2)return null;let i=new Path2D;
if(n(i,e[0],t[0]),a==2)o(i,e[1],t[1]);else{let c=Array(a),f=Array(a-1),d=Array(a-1),m=Array(a-1);for(let h=0;h<a-1;h++)d[h]=t[h+1]-t[h],m[h]=e[h+1]-e[h],f[h]=d[h]/m[h];c[0]=f[0];for(let h=1;h<a-1;h++)
f[h]===0||f[h-1]===0||f[h-1]>0!=f[h]>0?c[h]=0:(c[h]=3*(m[h-1]+m[h])/((2*m[h]+m[h-1])/f[h-1]+(m[h]+2*m[h-1])/f[h]),isFinite(c[h])||(c[h]=0));c[a-1]=f[a-2];for(let h=0;h<a-1;h++)s(i,e[h]+m[h]/3,t[h]+c[h]*
m[h]/3,e[h+1]-m[h]/3,t[h+1]-c[h+1]*m[h]/3,e[h+1],t[h+1])}return i}var Ci=new Set;function _p(){for(let e of Ci)e.syncRect(!0)}Es&&(Ho(t0,Ts,_p),Ho(n0,Ts,_p,!0),Ho(Tl,Ts,()=>{Tt.pxRatio=Re}));var v_=sm(),
k_=nm();function wp(e,t,n,o){return(o?[e[0],e[1]].concat(e.slice(2)):[e[0]].concat(e.slice(1))).map((r,a)=>Ei(r,a,t,n))}function x_(e,t){return e.map((n,o)=>o==0?{}:dt({},t,n))}function Ei(e,t,n,o){return dt(
{},t==0?n:o,e)}function rm(e,t,n){return t==null?Ms:[t,n]}var S_=rm;function T_(e,t,n){return t==null?Ms:Ol(t,n,qi,!0)}function lm(e,t,n,o){return t==null?Ms:Cl(t,n,e.scales[o].log,!1)}var O_=lm;function am(e,t,n,o){
return t==null?Ms:Li(t,n,e.scales[o].log,!1)}var M_=am;function P_(e,t,n,o,s){let r=Wt(Zd(e),Zd(t)),a=t-e,i=kn(s/o*a,n);do{let c=n[i],f=o*c/a;if(f>=s&&r+(c<5?$o.get(c):0)<=17)return[c,f]}while(++i<n.length);
return[0,0]}function yp(e){let t,n;return e=e.replace(/(\d+)px/,(o,s)=>(t=$t((n=+s)*Re))+"px"),[e,t,n]}function C_(e){e.show&&[e.font,e.labelFont].forEach(t=>{let n=ze(t[2]*Re,1);t[0]=t[0].replace(/[0-9.]+px/,
n+"px"),t[1]=n})}function Tt(e,t,n){let o={mode:Ae(e.mode,1)},s=o.mode;function r(u,p,g,b){let w=p.valToPct(u);return b+g*(p.dir==-1?1-w:w)}function a(u,p,g,b){let w=p.valToPct(u);return b+g*(p.dir==-1?
w:1-w)}function i(u,p,g,b){return p.ori==0?r(u,p,g,b):a(u,p,g,b)}o.valToPosH=r,o.valToPosV=a;let c=!1;o.status=0;let f=o.root=fn(Fb);if(e.id!=null&&(f.id=e.id),en(f,e.class),e.title){let u=fn(Wb,f);u.
textContent=e.title}let d=vn("canvas"),m=o.ctx=d.getContext("2d"),h=fn(Bb,f);Ho("click",h,u=>{u.target===y&&(Qe!=rs||tt!=ls)&&Mt.click(o,u)},!0);let $=o.under=fn(Hb,h);h.appendChild(d);let y=o.over=fn(
jb,h);e=Ps(e);let _=+Ae(e.pxAlign,1),k=gp(_);(e.plugins||[]).forEach(u=>{u.opts&&(e=u.opts(o,e)||e)});let S=e.ms||.001,x=o.series=s==1?wp(e.series||[],up,$p,!1):x_(e.series||[null],mp),E=o.axes=wp(e.axes||
[],cp,dp,!0),T=o.scales={},j=o.bands=e.bands||[];j.forEach(u=>{u.fill=xe(u.fill||null),u.dir=Ae(u.dir,-1)});let q=s==2?x[1].facets[0].scale:x[0].scale,ee={axes:J$,series:H$},Y=(e.drawOrder||["axes","s\
eries"]).map(u=>ee[u]);function he(u){let p=u.distr==3?g=>Yn(g>0?g:u.clamp(o,g,u.min,u.max,u.key)):u.distr==4?g=>bi(g,u.asinh):u.distr==100?g=>u.fwd(g):g=>g;return g=>{let b=p(g),{_min:w,_max:v}=u,O=v-
w;return(b-w)/O}}function Z(u){let p=T[u];if(p==null){let g=(e.scales||yr)[u]||yr;if(g.from!=null){Z(g.from);let b=dt({},T[g.from],g,{key:u});b.valToPct=he(b),T[u]=b}else{p=T[u]=dt({},u==q?Qp:d_,g),p.
key=u;let b=p.time,w=p.range,v=mo(w);if((u!=q||s==2&&!b)&&(v&&(w[0]==null||w[1]==null)&&(w={min:w[0]==null?Qd:{mode:1,hard:w[0],soft:w[0]},max:w[1]==null?Qd:{mode:1,hard:w[1],soft:w[1]}},v=!1),!v&&Al(
w))){let O=w;w=(P,N,F)=>N==null?Ms:Ol(N,F,O)}p.range=xe(w||(b?S_:u==q?p.distr==3?O_:p.distr==4?M_:rm:p.distr==3?lm:p.distr==4?am:T_)),p.auto=xe(v?!1:p.auto),p.clamp=xe(p.clamp||f_),p._min=p._max=null,
p.valToPct=he(p)}}}Z("x"),Z("y"),s==1&&x.forEach(u=>{Z(u.scale)}),E.forEach(u=>{Z(u.scale)});for(let u in e.scales)Z(u);let R=T[q],X=R.distr,I,ne;R.ori==0?(en(f,Db),I=r,ne=a):(en(f,Ib),I=a,ne=r);let K={};
for(let u in T){let p=T[u];(p.min!=null||p.max!=null)&&(K[u]={min:p.min,max:p.max},p.min=p.max=null)}let Se=e.tzDate||(u=>new Date($t(u/S))),Q=e.fmtDate||Ii,Bt=S==1?D0(Se):B0(Se),Xe=lp(Se,rp(S==1?F0:W0,
Q)),Pe=ip(Se,ap(j0,Q)),Fe=[],be=o.legend=dt({},V0,e.legend),J=o.cursor=dt({},Z0,{drag:{y:s==2}},e.cursor),pt=be.show,Nt=J.show,et=be.markers;be.idxs=Fe,et.width=xe(et.width),et.dash=xe(et.dash),et.stroke=
xe(et.stroke),et.fill=xe(et.fill);let Le,pn,Vt,rt=[],Sn=[],Bn,on=!1,no={};if(be.live){let u=x[1]?x[1].values:null;on=u!=null,Bn=on?u(o,1,0):{_:0};for(let p in Bn)no[p]=Ni}if(pt)if(Le=vn("table",Qb,f),
Vt=vn("tbody",null,Le),be.mount(o,Le),on){pn=vn("thead",null,Le,Vt);let u=vn("tr",null,pn);vn("th",null,u);for(var Uo in Bn)vn("th",qd,u).textContent=Uo}else en(Le,Yb),be.live&&en(Le,Kb);let Vo={show:!0},
Ws={show:!1};function xr(u,p){if(p==0&&(on||!be.live||s==2))return Ms;let g=[],b=vn("tr",Zb,Vt,Vt.childNodes[p]);en(b,u.class),u.show||en(b,Bo);let w=vn("th",null,b);if(et.show){let P=fn(Xb,w);if(p>0){
let N=et.width(o,p);N&&(P.style.border=N+"px "+et.dash(o,p)+" "+et.stroke(o,p)),P.style.background=et.fill(o,p)}}let v=fn(qd,w);u.label instanceof HTMLElement?v.appendChild(u.label):v.textContent=u.label,
p>0&&(et.show||(v.style.color=u.width>0?et.stroke(o,p):et.fill(o,p)),Rt("click",w,P=>{if(J._lock)return;yo(P);let N=x.indexOf(u);if((P.ctrlKey||P.metaKey)!=be.isolate){let F=x.some((W,U)=>U>0&&U!=N&&W.
show);x.forEach((W,U)=>{U>0&&Mn(U,F?U==N?Vo:Ws:Vo,!0,ft.setSeries)})}else Mn(N,{show:!u.show},!0,ft.setSeries)},!1),Ko&&Rt(Wd,w,P=>{J._lock||(yo(P),Mn(x.indexOf(u),is,!0,ft.setSeries))},!1));for(var O in Bn){
let P=vn("td",e0,b);P.textContent="--",g.push(P)}return[b,g]}let ho=new Map;function Rt(u,p,g,b=!0){let w=ho.get(p)||{},v=J.bind[u](o,p,g,b);v&&(Ho(u,p,w[u]=v),ho.set(p,w))}function Jo(u,p,g){let b=ho.
get(p)||{};for(let w in b)(u==null||w==u)&&(Si(w,p,b[w]),delete b[w]);u==null&&ho.delete(p)}let Hn=0,go=0,me=0,H=0,Ue=0,mt=0,Go=Ue,bo=mt,Tn=me,_o=H,Jt=0,sn=0,Ht=0,mn=0;o.bbox={};let Gl=!1,Sr=!1,Qo=!1,
wo=!1,Tr=!1,rn=!1;function Ql(u,p,g){(g||u!=o.width||p!=o.height)&&ic(u,p),ts(!1),Qo=!0,Sr=!0,ns()}function ic(u,p){o.width=Hn=me=u,o.height=go=H=p,Ue=mt=0,L$(),q$();let g=o.bbox;Jt=g.left=Io(Ue*Re,.5),
sn=g.top=Io(mt*Re,.5),Ht=g.width=Io(me*Re,.5),mn=g.height=Io(H*Re,.5)}let A$=3;function N$(){let u=!1,p=0;for(;!u;){p++;let g=U$(p),b=V$(p);u=p==A$||g&&b,u||(ic(o.width,o.height),Sr=!0)}}function R$({
width:u,height:p}){Ql(u,p)}o.setSize=R$;function L$(){let u=!1,p=!1,g=!1,b=!1;E.forEach((w,v)=>{if(w.show&&w._show){let{side:O,_size:P}=w,N=O%2,F=w.label!=null?w.labelSize:0,W=P+F;W>0&&(N?(me-=W,O==3?
(Ue+=W,b=!0):g=!0):(H-=W,O==0?(mt+=W,u=!0):p=!0))}}),vo[0]=u,vo[1]=g,vo[2]=p,vo[3]=b,me-=oo[1]+oo[3],Ue+=oo[3],H-=oo[2]+oo[0],mt+=oo[0]}function q$(){let u=Ue+me,p=mt+H,g=Ue,b=mt;function w(v,O){switch(v){case 1:
return u+=O,u-O;case 2:return p+=O,p-O;case 3:return g-=O,g+O;case 0:return b-=O,b+O}}E.forEach((v,O)=>{if(v.show&&v._show){let P=v.side;v._pos=w(P,v._size),v.label!=null&&(v._lpos=w(P,v.labelSize))}})}
if(J.dataIdx==null){let u=J.hover,p=u.skip=new Set(u.skip??[]);p.add(void 0);let g=u.prox=xe(u.prox),b=u.bias??=0;J.dataIdx=(w,v,O,P)=>{if(v==0)return O;let N=O,F=g(w,v,O,P)??je,W=F>=0&&F<je,U=R.ori==
0?me:H,ae=J.left,Ne=t[0],Ce=t[v];if(p.has(Ce[O])){N=null;let ye=null,te=null,G;if(b==0||b==-1)for(G=O;ye==null&&G-- >0;)p.has(Ce[G])||(ye=G);if(b==0||b==1)for(G=O;te==null&&G++<Ce.length;)p.has(Ce[G])||
(te=G);if(ye!=null||te!=null)if(W){let Ye=ye==null?-1/0:I(Ne[ye],R,U,0),ct=te==null?1/0:I(Ne[te],R,U,0),vt=ae-Ye,De=ct-ae;vt<=De?vt<=F&&(N=ye):De<=F&&(N=te)}else N=te==null?ye:ye==null?te:O-ye<=te-O?ye:
te}else W&&ht(ae-I(Ne[O],R,U,0))>F&&(N=null);return N}}let yo=u=>{J.event=u};J.idxs=Fe,J._lock=!1;let Pt=J.points;Pt.show=xe(Pt.show),Pt.size=xe(Pt.size),Pt.stroke=xe(Pt.stroke),Pt.width=xe(Pt.width),
Pt.fill=xe(Pt.fill);let On=o.focus=dt({},e.focus||{alpha:.3},J.focus),Ko=On.prox>=0,Yo=Ko&&Pt.one,ln=[],Zo=[],Xo=[];function cc(u,p){let g=Pt.show(o,p);if(g instanceof HTMLElement)return en(g,Gb),en(g,
u.class),In(g,-10,-10,me,H),y.insertBefore(g,ln[p]),g}function uc(u,p){if(s==1||p>0){let g=s==1&&T[u.scale].time,b=u.value;u.value=g?tp(b)?ip(Se,ap(b,Q)):b||Pe:b||i_,u.label=u.label||(g?e_:X0)}if(Yo||
p>0){u.width=u.width==null?1:u.width,u.paths=u.paths||v_||d0,u.fillTo=xe(u.fillTo||p_),u.pxAlign=+Ae(u.pxAlign,_),u.pxRound=gp(u.pxAlign),u.stroke=xe(u.stroke||null),u.fill=xe(u.fill||null),u._stroke=
u._fill=u._paths=u._focus=null;let g=c_(Wt(1,u.width),1),b=u.points=dt({},{size:g,width:Wt(1,g*.2),stroke:u.stroke,space:g*2,paths:k_,_stroke:null,_fill:null},u.points);b.show=xe(b.show),b.filter=xe(b.
filter),b.fill=xe(b.fill),b.stroke=xe(b.stroke),b.paths=xe(b.paths),b.pxAlign=u.pxAlign}if(pt){let g=xr(u,p);rt.splice(p,0,g[0]),Sn.splice(p,0,g[1]),be.values.push(null)}if(Nt){Fe.splice(p,0,null);let g=null;
Yo?p==0&&(g=cc(u,p)):p>0&&(g=cc(u,p)),ln.splice(p,0,g),Zo.splice(p,0,0),Xo.splice(p,0,0)}yt("addSeries",p)}function F$(u,p){p=p??x.length,u=s==1?Ei(u,p,up,$p):Ei(u,p,{},mp),x.splice(p,0,u),uc(x[p],p)}
o.addSeries=F$;function D$(u){if(x.splice(u,1),pt){be.values.splice(u,1),Sn.splice(u,1);let p=rt.splice(u,1)[0];Jo(null,p.firstChild),p.remove()}Nt&&(Fe.splice(u,1),ln.splice(u,1)[0].remove(),Zo.splice(
u,1),Xo.splice(u,1)),yt("delSeries",u)}o.delSeries=D$;let vo=[!1,!1,!1,!1];function I$(u,p){if(u._show=u.show,u.show){let g=u.side%2,b=T[u.scale];b==null&&(u.scale=g?x[1].scale:q,b=T[u.scale]);let w=b.
time;u.size=xe(u.size),u.space=xe(u.space),u.rotate=xe(u.rotate),mo(u.incrs)&&u.incrs.forEach(O=>{!$o.has(O)&&$o.set(O,Cp(O))}),u.incrs=xe(u.incrs||(b.distr==2?R0:w?S==1?q0:I0:Wo)),u.splits=xe(u.splits||
(w&&b.distr==1?Bt:b.distr==3?Oi:b.distr==4?o_:n_)),u.stroke=xe(u.stroke),u.grid.stroke=xe(u.grid.stroke),u.ticks.stroke=xe(u.ticks.stroke),u.border.stroke=xe(u.border.stroke);let v=u.values;u.values=mo(
v)&&!mo(v[0])?xe(v):w?mo(v)?lp(Se,rp(v,Q)):tp(v)?H0(Se,v):v||Xe:v||t_,u.filter=xe(u.filter||(b.distr>=3&&b.log==10?l_:b.distr==3&&b.log==2?a_:Mp)),u.font=yp(u.font),u.labelFont=yp(u.labelFont),u._size=
u.size(o,null,p,0),u._space=u._rotate=u._incrs=u._found=u._splits=u._values=null,u._size>0&&(vo[p]=!0,u._el=fn(zb,h))}}function Bs(u,p,g,b){let[w,v,O,P]=g,N=p%2,F=0;return N==0&&(P||v)&&(F=p==0&&!w||p==
2&&!O?$t(cp.size/3):0),N==1&&(w||O)&&(F=p==1&&!v||p==3&&!P?$t(dp.size/2):0),F}let fc=o.padding=(e.padding||[Bs,Bs,Bs,Bs]).map(u=>xe(Ae(u,Bs))),oo=o._padding=fc.map((u,p)=>u(o,p,vo,0)),Ot,gt=null,bt=null,
Or=s==1?x[0].idxs:null,$n=null,Hs=!1;function dc(u,p){if(t=u??[],o.data=o._data=t,s==2){Ot=0;for(let g=1;g<x.length;g++)Ot+=t[g][0].length}else{t.length==0&&(o.data=o._data=t=[[]]),$n=t[0],Ot=$n.length;
let g=t;if(X==2){g=t.slice();let b=g[0]=Array(Ot);for(let w=0;w<Ot;w++)b[w]=w}o._data=t=g}if(ts(!0),yt("setData"),X==2&&(Qo=!0),p!==!1){let g=R;g.auto(o,Hs)?Kl():ro(q,g.min,g.max),wo=wo||J.left>=0,rn=
!0,ns()}}o.setData=dc;function Kl(){Hs=!0;let u,p;s==1&&(Ot>0?(gt=Or[0]=0,bt=Or[1]=Ot-1,u=t[0][gt],p=t[0][bt],X==2?(u=gt,p=bt):u==p&&(X==3?[u,p]=Cl(u,u,R.log,!1):X==4?[u,p]=Li(u,u,R.log,!1):R.time?p=u+
$t(86400/S):[u,p]=Ol(u,p,qi,!0))):(gt=Or[0]=u=null,bt=Or[1]=p=null)),ro(q,u,p)}let Mr,es,Yl,Zl,Xl,ea,ta,na,oa,jt;function pc(u,p,g,b,w,v){u??=Dd,g??=Di,b??="butt",w??=Dd,v??="round",u!=Mr&&(m.strokeStyle=
Mr=u),w!=es&&(m.fillStyle=es=w),p!=Yl&&(m.lineWidth=Yl=p),v!=Xl&&(m.lineJoin=Xl=v),b!=ea&&(m.lineCap=ea=b),g!=Zl&&m.setLineDash(Zl=g)}function mc(u,p,g,b){p!=es&&(m.fillStyle=es=p),u!=ta&&(m.font=ta=u),
g!=na&&(m.textAlign=na=g),b!=oa&&(m.textBaseline=oa=b)}function sa(u,p,g,b,w=0){if(b.length>0&&u.auto(o,Hs)&&(p==null||p.min==null)){let v=Ae(gt,0),O=Ae(bt,b.length-1),P=g.min==null?l0(b,v,O,w,u.distr==
3):[g.min,g.max];u.min=xn(u.min,g.min=P[0]),u.max=Wt(u.max,g.max=P[1])}}let $c={min:null,max:null};function W$(){for(let b in T){let w=T[b];K[b]==null&&(w.min==null||K[q]!=null&&w.auto(o,Hs))&&(K[b]=$c)}
for(let b in T){let w=T[b];K[b]==null&&w.from!=null&&K[w.from]!=null&&(K[b]=$c)}K[q]!=null&&ts(!0);let u={};for(let b in K){let w=K[b];if(w!=null){let v=u[b]=Ps(T[b],$0);if(w.min!=null)dt(v,w);else if(b!=
q||s==2)if(Ot==0&&v.from==null){let O=v.range(o,null,null,b);v.min=O[0],v.max=O[1]}else v.min=je,v.max=-je}}if(Ot>0){x.forEach((b,w)=>{if(s==1){let v=b.scale,O=K[v];if(O==null)return;let P=u[v];if(w==
0){let N=P.range(o,P.min,P.max,v);P.min=N[0],P.max=N[1],gt=kn(P.min,t[0]),bt=kn(P.max,t[0]),bt-gt>1&&(t[0][gt]<P.min&&gt++,t[0][bt]>P.max&&bt--),b.min=$n[gt],b.max=$n[bt]}else b.show&&b.auto&&sa(P,O,b,
t[w],b.sorted);b.idxs[0]=gt,b.idxs[1]=bt}else if(w>0&&b.show&&b.auto){let[v,O]=b.facets,P=v.scale,N=O.scale,[F,W]=t[w],U=u[P],ae=u[N];U!=null&&sa(U,K[P],v,F,v.sorted),ae!=null&&sa(ae,K[N],O,W,O.sorted),
b.min=O.min,b.max=O.max}});for(let b in u){let w=u[b],v=K[b];if(w.from==null&&(v==null||v.min==null)){let O=w.range(o,w.min==je?null:w.min,w.max==-je?null:w.max,b);w.min=O[0],w.max=O[1]}}}for(let b in u){
let w=u[b];if(w.from!=null){let v=u[w.from];if(v.min==null)w.min=w.max=null;else{let O=w.range(o,v.min,v.max,b);w.min=O[0],w.max=O[1]}}}let p={},g=!1;for(let b in u){let w=u[b],v=T[b];if(v.min!=w.min||
v.max!=w.max){v.min=w.min,v.max=w.max;let O=v.distr;v._min=O==3?Yn(v.min):O==4?bi(v.min,v.asinh):O==100?v.fwd(v.min):v.min,v._max=O==3?Yn(v.max):O==4?bi(v.max,v.asinh):O==100?v.fwd(v.max):v.max,p[b]=g=
!0}}if(g){x.forEach((b,w)=>{s==2?w>0&&p.y&&(b._paths=null):p[b.scale]&&(b._paths=null)});for(let b in p)Qo=!0,yt("setScale",b);Nt&&J.left>=0&&(wo=rn=!0)}for(let b in K)K[b]=null}function B$(u){let p=Ti(
gt-1,0,Ot-1),g=Ti(bt+1,0,Ot-1);for(;u[p]==null&&p>0;)p--;for(;u[g]==null&&g<Ot-1;)g++;return[p,g]}function H$(){if(Ot>0){let u=x.some(p=>p._focus)&&jt!=On.alpha;u&&(m.globalAlpha=jt=On.alpha),x.forEach(
(p,g)=>{if(g>0&&p.show&&(hc(g,!1),hc(g,!0),p._paths==null)){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha);let w=s==2?[0,t[g][0].length-1]:B$(t[g]);p._paths=p.paths(o,g,w[0],w[1]),jt!=b&&(m.globalAlpha=
jt=b)}}),x.forEach((p,g)=>{if(g>0&&p.show){let b=jt;jt!=p.alpha&&(m.globalAlpha=jt=p.alpha),p._paths!=null&&gc(g,!1);{let w=p._paths!=null?p._paths.gaps:null,v=p.points.show(o,g,gt,bt,w),O=p.points.filter(
o,g,v,w);(v||O)&&(p.points._paths=p.points.paths(o,g,gt,bt,O),gc(g,!0))}jt!=b&&(m.globalAlpha=jt=b),yt("drawSeries",g)}}),u&&(m.globalAlpha=jt=1)}}function hc(u,p){let g=p?x[u].points:x[u];g._stroke=g.
stroke(o,u),g._fill=g.fill(o,u)}function gc(u,p){let g=p?x[u].points:x[u],{stroke:b,fill:w,clip:v,flags:O,_stroke:P=g._stroke,_fill:N=g._fill,_width:F=g.width}=g._paths;F=ze(F*Re,3);let W=null,U=F%2/2;
p&&N==null&&(N=F>0?"#fff":P);let ae=g.pxAlign==1&&U>0;if(ae&&m.translate(U,U),!p){let Ne=Jt-F/2,Ce=sn-F/2,ye=Ht+F,te=mn+F;W=new Path2D,W.rect(Ne,Ce,ye,te)}p?ra(P,F,g.dash,g.cap,N,b,w,O,v):j$(u,P,F,g.dash,
g.cap,N,b,w,O,W,v),ae&&m.translate(-U,-U)}function j$(u,p,g,b,w,v,O,P,N,F,W){let U=!1;N!=0&&j.forEach((ae,Ne)=>{if(ae.series[0]==u){let Ce=x[ae.series[1]],ye=t[ae.series[1]],te=(Ce._paths||yr).band;mo(
te)&&(te=ae.dir==1?te[0]:te[1]);let G,Ye=null;Ce.show&&te&&i0(ye,gt,bt)?(Ye=ae.fill(o,Ne)||v,G=Ce._paths.clip):te=null,ra(p,g,b,w,Ye,O,P,N,F,W,G,te),U=!0}}),U||ra(p,g,b,w,v,O,P,N,F,W)}let bc=Cs|Pi;function ra(u,p,g,b,w,v,O,P,N,F,W,U){
pc(u,p,g,b,w),(N||F||U)&&(m.save(),N&&m.clip(N),F&&m.clip(F)),U?(P&bc)==bc?(m.clip(U),W&&m.clip(W),Cr(w,O),Pr(u,v,p)):P&Pi?(Cr(w,O),m.clip(U),Pr(u,v,p)):P&Cs&&(m.save(),m.clip(U),W&&m.clip(W),Cr(w,O),
m.restore(),Pr(u,v,p)):(Cr(w,O),Pr(u,v,p)),(N||F||U)&&m.restore()}function Pr(u,p,g){g>0&&(p instanceof Map?p.forEach((b,w)=>{m.strokeStyle=Mr=w,m.stroke(b)}):p!=null&&u&&m.stroke(p))}function Cr(u,p){
p instanceof Map?p.forEach((g,b)=>{m.fillStyle=es=b,m.fill(g)}):p!=null&&u&&m.fill(p)}function z$(u,p,g,b){let w=E[u],v;if(b<=0)v=[0,0];else{let O=w._space=w.space(o,u,p,g,b),P=w._incrs=w.incrs(o,u,p,
g,b,O);v=P_(p,g,P,b,O)}return w._found=v}function la(u,p,g,b,w,v,O,P,N,F){let W=O%2/2;_==1&&m.translate(W,W),pc(P,O,N,F,P),m.beginPath();let U,ae,Ne,Ce,ye=w+(b==0||b==3?-v:v);g==0?(ae=w,Ce=ye):(U=w,Ne=
ye);for(let te=0;te<u.length;te++)p[te]!=null&&(g==0?U=Ne=u[te]:ae=Ce=u[te],m.moveTo(U,ae),m.lineTo(Ne,Ce));m.stroke(),_==1&&m.translate(-W,-W)}function U$(u){let p=!0;return E.forEach((g,b)=>{if(!g.show)
return;let w=T[g.scale];if(w.min==null){g._show&&(p=!1,g._show=!1,ts(!1));return}else g._show||(p=!1,g._show=!0,ts(!1));let v=g.side,O=v%2,{min:P,max:N}=w,[F,W]=z$(b,P,N,O==0?me:H);if(W==0)return;let U=w.
distr==2,ae=g._splits=g.splits(o,b,P,N,F,W,U),Ne=w.distr==2?ae.map(G=>$n[G]):ae,Ce=w.distr==2?$n[ae[1]]-$n[ae[0]]:F,ye=g._values=g.values(o,g.filter(o,Ne,b,W,Ce),b,W,Ce);g._rotate=v==2?g.rotate(o,ye,b,
W):0;let te=g._size;g._size=dn(g.size(o,ye,b,u)),te!=null&&g._size!=te&&(p=!1)}),p}function V$(u){let p=!0;return fc.forEach((g,b)=>{let w=g(o,b,vo,u);w!=oo[b]&&(p=!1),oo[b]=w}),p}function J$(){for(let u=0;u<
E.length;u++){let p=E[u];if(!p.show||!p._show)continue;let g=p.side,b=g%2,w,v,O=p.stroke(o,u),P=g==0||g==3?-1:1,[N,F]=p._found;if(p.label!=null){let qt=p.labelGap*P,Kt=$t((p._lpos+qt)*Re);mc(p.labelFont[0],
O,"center",g==2?"top":Fd),m.save(),b==1?(w=v=0,m.translate(Kt,$t(sn+mn/2)),m.rotate((g==3?-Sl:Sl)/2)):(w=$t(Jt+Ht/2),v=Kt);let So=Tp(p.label)?p.label(o,u,N,F):p.label;m.fillText(So,w,v),m.restore()}if(F==
0)continue;let W=T[p.scale],U=b==0?Ht:mn,ae=b==0?Jt:sn,Ne=p._splits,Ce=W.distr==2?Ne.map(qt=>$n[qt]):Ne,ye=W.distr==2?$n[Ne[1]]-$n[Ne[0]]:N,te=p.ticks,G=p.border,Ye=te.show?te.size:0,ct=$t(Ye*Re),vt=$t(
(p.alignTo==2?p._size-Ye-p.gap:p.gap)*Re),De=p._rotate*-Sl/180,ut=k(p._pos*Re),Gt=(ct+vt)*P,Lt=ut+Gt;v=b==0?Lt:0,w=b==1?Lt:0;let an=p.font[0],hn=p.align==1?xs:p.align==2?$i:De>0?xs:De<0?$i:b==0?"cente\
r":g==3?$i:xs,Cn=De||b==1?"middle":g==2?"top":Fd;mc(an,O,hn,Cn);let Qt=p.font[1]*p.lineGap,cn=Ne.map(qt=>k(i(qt,W,U,ae))),gn=p._values;for(let qt=0;qt<gn.length;qt++){let Kt=gn[qt];if(Kt!=null){b==0?w=
cn[qt]:v=cn[qt],Kt=""+Kt;let So=Kt.indexOf(`
`)==-1?[Kt]:Kt.split(/\n/gm);for(let Ft=0;Ft<So.length;Ft++){let Fc=So[Ft];De?(m.save(),m.translate(w,v+Ft*Qt),m.rotate(De),m.fillText(Fc,0,0),m.restore()):m.fillText(Fc,w,v+Ft*Qt)}}}te.show&&la(cn,te.
filter(o,Ce,u,F,ye),b,g,ut,ct,ze(te.width*Re,3),te.stroke(o,u),te.dash,te.cap);let En=p.grid;En.show&&la(cn,En.filter(o,Ce,u,F,ye),b,b==0?2:1,b==0?sn:Jt,b==0?mn:Ht,ze(En.width*Re,3),En.stroke(o,u),En.
dash,En.cap),G.show&&la([ut],[1],b==0?1:0,b==0?1:2,b==1?sn:Jt,b==1?mn:Ht,ze(G.width*Re,3),G.stroke(o,u),G.dash,G.cap)}yt("drawAxes")}function ts(u){x.forEach((p,g)=>{g>0&&(p._paths=null,u&&(s==1?(p.min=
null,p.max=null):p.facets.forEach(b=>{b.min=null,b.max=null})))})}let Er=!1,aa=!1,js=[];function G$(){aa=!1;for(let u=0;u<js.length;u++)yt(...js[u]);js.length=0}function ns(){Er||(v0(_c),Er=!0)}function Q$(u,p=!1){
Er=!0,aa=p,u(o),_c(),p&&js.length>0&&queueMicrotask(G$)}o.batch=Q$;function _c(){if(Gl&&(W$(),Gl=!1),Qo&&(N$(),Qo=!1),Sr){if(Ze($,xs,Ue),Ze($,"top",mt),Ze($,gr,me),Ze($,br,H),Ze(y,xs,Ue),Ze(y,"top",mt),
Ze(y,gr,me),Ze(y,br,H),Ze(h,gr,Hn),Ze(h,br,go),d.width=$t(Hn*Re),d.height=$t(go*Re),E.forEach(({_el:u,_show:p,_size:g,_pos:b,side:w})=>{if(u!=null)if(p){let v=w===3||w===0?g:0,O=w%2==1;Ze(u,O?"left":"\
top",b-v),Ze(u,O?"width":"height",g),Ze(u,O?"top":"left",O?mt:Ue),Ze(u,O?"height":"width",O?H:me),xi(u,Bo)}else en(u,Bo)}),Mr=es=Yl=Xl=ea=ta=na=oa=Zl=null,jt=1,Vs(!0),Ue!=Go||mt!=bo||me!=Tn||H!=_o){ts(
!1);let u=me/Tn,p=H/_o;if(Nt&&!wo&&J.left>=0){J.left*=u,J.top*=p,os&&In(os,$t(J.left),0,me,H),ss&&In(ss,0,$t(J.top),me,H);for(let g=0;g<ln.length;g++){let b=ln[g];b!=null&&(Zo[g]*=u,Xo[g]*=p,In(b,dn(Zo[g]),
dn(Xo[g]),me,H))}}if(Ke.show&&!Tr&&Ke.left>=0&&Ke.width>0){Ke.left*=u,Ke.width*=u,Ke.top*=p,Ke.height*=p;for(let g in pa)Ze(as,g,Ke[g])}Go=Ue,bo=mt,Tn=me,_o=H}yt("setSize"),Sr=!1}Hn>0&&go>0&&(m.clearRect(
0,0,d.width,d.height),yt("drawClear"),Y.forEach(u=>u()),yt("draw")),Ke.show&&Tr&&(Ar(Ke),Tr=!1),Nt&&wo&&(xo(null,!0,!1),wo=!1),be.show&&be.live&&rn&&(fa(),rn=!1),c||(c=!0,o.status=1,yt("ready")),Hs=!1,
Er=!1}o.redraw=(u,p)=>{Qo=p||!1,u!==!1?ro(q,R.min,R.max):ns()};function ia(u,p){let g=T[u];if(g.from==null){if(Ot==0){let b=g.range(o,p.min,p.max,u);p.min=b[0],p.max=b[1]}if(p.min>p.max){let b=p.min;p.
min=p.max,p.max=b}if(Ot>1&&p.min!=null&&p.max!=null&&p.max-p.min<1e-16)return;u==q&&g.distr==2&&Ot>0&&(p.min=kn(p.min,t[0]),p.max=kn(p.max,t[0]),p.min==p.max&&p.max++),K[u]=p,Gl=!0,ns()}}o.setScale=ia;
let ca,ua,os,ss,wc,yc,rs,ls,vc,kc,Qe,tt,so=!1,Mt=J.drag,_t=Mt.x,wt=Mt.y;Nt&&(J.x&&(ca=fn(Vb,y)),J.y&&(ua=fn(Jb,y)),R.ori==0?(os=ca,ss=ua):(os=ua,ss=ca),Qe=J.left,tt=J.top);let Ke=o.select=dt({show:!0,
over:!0,left:0,width:0,top:0,height:0},e.select),as=Ke.show?fn(Ub,Ke.over?y:$):null;function Ar(u,p){if(Ke.show){for(let g in u)Ke[g]=u[g],g in pa&&Ze(as,g,u[g]);p!==!1&&yt("setSelect")}}o.setSelect=Ar;
function K$(u){if(x[u].show)pt&&xi(rt[u],Bo);else if(pt&&en(rt[u],Bo),Nt){let g=Yo?ln[0]:ln[u];g!=null&&In(g,-10,-10,me,H)}}function ro(u,p,g){ia(u,{min:p,max:g})}function Mn(u,p,g,b){p.focus!=null&&th(
u),p.show!=null&&x.forEach((w,v)=>{v>0&&(u==v||u==null)&&(w.show=p.show,K$(v),s==2?(ro(w.facets[0].scale,null,null),ro(w.facets[1].scale,null,null)):ro(w.scale,null,null),ns())}),g!==!1&&yt("setSeries",
u,p),b&&Js("setSeries",o,u,p)}o.setSeries=Mn;function Y$(u,p){dt(j[u],p)}function Z$(u,p){u.fill=xe(u.fill||null),u.dir=Ae(u.dir,-1),p=p??j.length,j.splice(p,0,u)}function X$(u){u==null?j.length=0:j.splice(
u,1)}o.addBand=Z$,o.setBand=Y$,o.delBand=X$;function eh(u,p){x[u].alpha=p,Nt&&ln[u]!=null&&(ln[u].style.opacity=p),pt&&rt[u]&&(rt[u].style.opacity=p)}let jn,lo,ko,is={focus:!0};function th(u){if(u!=ko){
let p=u==null,g=On.alpha!=1;x.forEach((b,w)=>{if(s==1||w>0){let v=p||w==0||w==u;b._focus=p?null:v,g&&eh(w,v?1:On.alpha)}}),ko=u,g&&ns()}}pt&&Ko&&Rt(Bd,Le,u=>{J._lock||(yo(u),ko!=null&&Mn(null,is,!0,ft.
setSeries))});function Pn(u,p,g){let b=T[p];g&&(u=u/Re-(b.ori==1?mt:Ue));let w=me;b.ori==1&&(w=H,u=w-u),b.dir==-1&&(u=w-u);let v=b._min,O=b._max,P=u/w,N=v+(O-v)*P,F=b.distr;return F==3?Os(10,N):F==4?u0(
N,b.asinh):F==100?b.bwd(N):N}function nh(u,p){let g=Pn(u,q,p);return kn(g,t[0],gt,bt)}o.valToIdx=u=>kn(u,t[0]),o.posToIdx=nh,o.posToVal=Pn,o.valToPos=(u,p,g)=>T[p].ori==0?r(u,T[p],g?Ht:me,g?Jt:0):a(u,
T[p],g?mn:H,g?sn:0),o.setCursor=(u,p,g)=>{Qe=u.left,tt=u.top,xo(null,p,g)};function xc(u,p){Ze(as,xs,Ke.left=u),Ze(as,gr,Ke.width=p)}function Sc(u,p){Ze(as,"top",Ke.top=u),Ze(as,br,Ke.height=p)}let zs=R.
ori==0?xc:Sc,Us=R.ori==1?xc:Sc;function oh(){if(pt&&be.live)for(let u=s==2?1:0;u<x.length;u++){if(u==0&&on)continue;let p=be.values[u],g=0;for(let b in p)Sn[u][g++].firstChild.nodeValue=p[b]}}function fa(u,p){
if(u!=null&&(u.idxs?u.idxs.forEach((g,b)=>{Fe[b]=g}):m0(u.idx)||Fe.fill(u.idx),be.idx=Fe[0]),pt&&be.live){for(let g=0;g<x.length;g++)(g>0||s==1&&!on)&&sh(g,Fe[g]);oh()}rn=!1,p!==!1&&yt("setLegend")}o.
setLegend=fa;function sh(u,p){let g=x[u],b=u==0&&X==2?$n:t[u],w;on?w=g.values(o,u,p)??no:(w=g.value(o,p==null?null:b[p],u,p),w=w==null?no:{_:w}),be.values[u]=w}function xo(u,p,g){vc=Qe,kc=tt,[Qe,tt]=J.
move(o,Qe,tt),J.left=Qe,J.top=tt,Nt&&(os&&In(os,$t(Qe),0,me,H),ss&&In(ss,0,$t(tt),me,H));let b,w=gt>bt;jn=je,lo=null;let v=R.ori==0?me:H,O=R.ori==1?me:H;if(Qe<0||Ot==0||w){b=J.idx=null;for(let P=0;P<x.
length;P++){let N=ln[P];N!=null&&In(N,-10,-10,me,H)}Ko&&Mn(null,is,!0,u==null&&ft.setSeries),be.live&&(Fe.fill(b),rn=!0)}else{let P,N,F;s==1&&(P=R.ori==0?Qe:tt,N=Pn(P,q),b=J.idx=kn(N,t[0],gt,bt),F=I(t[0][b],
R,v,0));let W=-10,U=-10,ae=0,Ne=0,Ce=!0,ye="",te="";for(let G=s==2?1:0;G<x.length;G++){let Ye=x[G],ct=Fe[G],vt=ct==null?null:s==1?t[G][ct]:t[G][1][ct],De=J.dataIdx(o,G,b,N),ut=De==null?null:s==1?t[G][De]:
t[G][1][De];if(rn=rn||ut!=vt||De!=ct,Fe[G]=De,G>0&&Ye.show){let Gt=De==null?-10:De==b?F:I(s==1?t[0][De]:t[G][0][De],R,v,0),Lt=ut==null?-10:ne(ut,s==1?T[Ye.scale]:T[Ye.facets[1].scale],O,0);if(Ko&&ut!=
null){let an=R.ori==1?Qe:tt,hn=ht(On.dist(o,G,De,Lt,an));if(hn<jn){let Cn=On.bias;if(Cn!=0){let Qt=Pn(an,Ye.scale),cn=ut>=0?1:-1,gn=Qt>=0?1:-1;gn==cn&&(gn==1?Cn==1?ut>=Qt:ut<=Qt:Cn==1?ut<=Qt:ut>=Qt)&&
(jn=hn,lo=G)}else jn=hn,lo=G}}if(rn||Yo){let an,hn;R.ori==0?(an=Gt,hn=Lt):(an=Lt,hn=Gt);let Cn,Qt,cn,gn,En,qt,Kt=!0,So=Pt.bbox;if(So!=null){Kt=!1;let Ft=So(o,G);cn=Ft.left,gn=Ft.top,Cn=Ft.width,Qt=Ft.
height}else cn=an,gn=hn,Cn=Qt=Pt.size(o,G);if(qt=Pt.fill(o,G),En=Pt.stroke(o,G),Yo)G==lo&&jn<=On.prox&&(W=cn,U=gn,ae=Cn,Ne=Qt,Ce=Kt,ye=qt,te=En);else{let Ft=ln[G];Ft!=null&&(Zo[G]=cn,Xo[G]=gn,Gd(Ft,Cn,
Qt,Kt),Vd(Ft,qt,En),In(Ft,dn(cn),dn(gn),me,H))}}}}if(Yo){let G=On.prox,Ye=ko==null?jn<=G:jn>G||lo!=ko;if(rn||Ye){let ct=ln[0];ct!=null&&(Zo[0]=W,Xo[0]=U,Gd(ct,ae,Ne,Ce),Vd(ct,ye,te),In(ct,dn(W),dn(U),
me,H))}}}if(Ke.show&&so)if(u!=null){let[P,N]=ft.scales,[F,W]=ft.match,[U,ae]=u.cursor.sync.scales,Ne=u.cursor.drag;if(_t=Ne._x,wt=Ne._y,_t||wt){let{left:Ce,top:ye,width:te,height:G}=u.select,Ye=u.scales[U].
ori,ct=u.posToVal,vt,De,ut,Gt,Lt,an=P!=null&&F(P,U),hn=N!=null&&W(N,ae);an&&_t?(Ye==0?(vt=Ce,De=te):(vt=ye,De=G),ut=T[P],Gt=I(ct(vt,U),ut,v,0),Lt=I(ct(vt+De,U),ut,v,0),zs(xn(Gt,Lt),ht(Lt-Gt))):zs(0,v),
hn&&wt?(Ye==1?(vt=Ce,De=te):(vt=ye,De=G),ut=T[N],Gt=ne(ct(vt,ae),ut,O,0),Lt=ne(ct(vt+De,ae),ut,O,0),Us(xn(Gt,Lt),ht(Lt-Gt))):Us(0,O)}else ma()}else{let P=ht(vc-wc),N=ht(kc-yc);if(R.ori==1){let ae=P;P=
N,N=ae}_t=Mt.x&&P>=Mt.dist,wt=Mt.y&&N>=Mt.dist;let F=Mt.uni;F!=null?_t&&wt&&(_t=P>=F,wt=N>=F,!_t&&!wt&&(N>P?wt=!0:_t=!0)):Mt.x&&Mt.y&&(_t||wt)&&(_t=wt=!0);let W,U;_t&&(R.ori==0?(W=rs,U=Qe):(W=ls,U=tt),
zs(xn(W,U),ht(U-W)),wt||Us(0,O)),wt&&(R.ori==1?(W=rs,U=Qe):(W=ls,U=tt),Us(xn(W,U),ht(U-W)),_t||zs(0,v)),!_t&&!wt&&(zs(0,0),Us(0,0))}if(Mt._x=_t,Mt._y=wt,u==null){if(g){if(qc!=null){let[P,N]=ft.scales;
ft.values[0]=P!=null?Pn(R.ori==0?Qe:tt,P):null,ft.values[1]=N!=null?Pn(R.ori==1?Qe:tt,N):null}Js(hi,o,Qe,tt,me,H,b)}if(Ko){let P=g&&ft.setSeries,N=On.prox;ko==null?jn<=N&&Mn(lo,is,!0,P):jn>N?Mn(null,is,
!0,P):lo!=ko&&Mn(lo,is,!0,P)}}rn&&(be.idx=b,fa()),p!==!1&&yt("setCursor")}let ao=null;Object.defineProperty(o,"rect",{get(){return ao==null&&Vs(!1),ao}});function Vs(u=!1){u?ao=null:(ao=y.getBoundingClientRect(),
yt("syncRect",ao))}function Tc(u,p,g,b,w,v,O){J._lock||so&&u!=null&&u.movementX==0&&u.movementY==0||(da(u,p,g,b,w,v,O,!1,u!=null),u!=null?xo(null,!0,!0):xo(p,!0,!1))}function da(u,p,g,b,w,v,O,P,N){if(ao==
null&&Vs(!1),yo(u),u!=null)g=u.clientX-ao.left,b=u.clientY-ao.top;else{if(g<0||b<0){Qe=-10,tt=-10;return}let[F,W]=ft.scales,U=p.cursor.sync,[ae,Ne]=U.values,[Ce,ye]=U.scales,[te,G]=ft.match,Ye=p.axes[0].
side%2==1,ct=R.ori==0?me:H,vt=R.ori==1?me:H,De=Ye?v:w,ut=Ye?w:v,Gt=Ye?b:g,Lt=Ye?g:b;if(Ce!=null?g=te(F,Ce)?i(ae,T[F],ct,0):-10:g=ct*(Gt/De),ye!=null?b=G(W,ye)?i(Ne,T[W],vt,0):-10:b=vt*(Lt/ut),R.ori==1){
let an=g;g=b,b=an}}N&&(p==null||p.cursor.event.type==hi)&&((g<=1||g>=me-1)&&(g=Io(g,me)),(b<=1||b>=H-1)&&(b=Io(b,H))),P?(wc=g,yc=b,[rs,ls]=J.move(o,g,b)):(Qe=g,tt=b)}let pa={width:0,height:0,left:0,top:0};
function ma(){Ar(pa,!1)}let Oc,Mc,Pc,Cc;function Ec(u,p,g,b,w,v,O){so=!0,_t=wt=Mt._x=Mt._y=!1,da(u,p,g,b,w,v,O,!0,!1),u!=null&&(Rt(gi,vi,Ac,!1),Js(Id,o,rs,ls,me,H,null));let{left:P,top:N,width:F,height:W}=Ke;
Oc=P,Mc=N,Pc=F,Cc=W}function Ac(u,p,g,b,w,v,O){so=Mt._x=Mt._y=!1,da(u,p,g,b,w,v,O,!1,!0);let{left:P,top:N,width:F,height:W}=Ke,U=F>0||W>0,ae=Oc!=P||Mc!=N||Pc!=F||Cc!=W;if(U&&ae&&Ar(Ke),Mt.setScale&&U&&
ae){let Ne=P,Ce=F,ye=N,te=W;if(R.ori==1&&(Ne=N,Ce=W,ye=P,te=F),_t&&ro(q,Pn(Ne,q),Pn(Ne+Ce,q)),wt)for(let G in T){let Ye=T[G];G!=q&&Ye.from==null&&Ye.min!=je&&ro(G,Pn(ye+te,G),Pn(ye,G))}ma()}else J.lock&&
(J._lock=!J._lock,xo(p,!0,u!=null));u!=null&&(Jo(gi,vi),Js(gi,o,Qe,tt,me,H,null))}function rh(u,p,g,b,w,v,O){if(J._lock)return;yo(u);let P=so;if(so){let N=!0,F=!0,W=10,U,ae;R.ori==0?(U=_t,ae=wt):(U=wt,
ae=_t),U&&ae&&(N=Qe<=W||Qe>=me-W,F=tt<=W||tt>=H-W),U&&N&&(Qe=Qe<rs?0:me),ae&&F&&(tt=tt<ls?0:H),xo(null,!0,!0),so=!1}Qe=-10,tt=-10,Fe.fill(null),xo(null,!0,!0),P&&(so=P)}function Nc(u,p,g,b,w,v,O){J._lock||
(yo(u),Kl(),ma(),u!=null&&Js(Hd,o,Qe,tt,me,H,null))}function Rc(){E.forEach(C_),Ql(o.width,o.height,!0)}Ho(Tl,Ts,Rc);let cs={};cs.mousedown=Ec,cs.mousemove=Tc,cs.mouseup=Ac,cs.dblclick=Nc,cs.setSeries=
(u,p,g,b)=>{let w=ft.match[2];g=w(o,p,g),g!=-1&&Mn(g,b,!0,!1)},Nt&&(Rt(Id,y,Ec),Rt(hi,y,Tc),Rt(Wd,y,u=>{yo(u),Vs(!1)}),Rt(Bd,y,rh),Rt(Hd,y,Nc),Ci.add(o),o.syncRect=Vs);let Nr=o.hooks=e.hooks||{};function yt(u,p,g){
aa?js.push([u,p,g]):u in Nr&&Nr[u].forEach(b=>{b.call(null,o,p,g)})}(e.plugins||[]).forEach(u=>{for(let p in u.hooks)Nr[p]=(Nr[p]||[]).concat(u.hooks[p])});let Lc=(u,p,g)=>g,ft=dt({key:null,setSeries:!1,
filters:{pub:Xd,sub:Xd},scales:[q,x[1]?x[1].scale:null],match:[ep,ep,Lc],values:[null,null]},J.sync);ft.match.length==2&&ft.match.push(Lc),J.sync=ft;let qc=ft.key,$a=Kp(qc);function Js(u,p,g,b,w,v,O){
ft.filters.pub(u,p,g,b,w,v,O)&&$a.pub(u,p,g,b,w,v,O)}$a.sub(o);function lh(u,p,g,b,w,v,O){ft.filters.sub(u,p,g,b,w,v,O)&&cs[u](null,p,g,b,w,v,O)}o.pub=lh;function ah(){$a.unsub(o),Ci.delete(o),ho.clear(),
Si(Tl,Ts,Rc),f.remove(),Le?.remove(),yt("destroy")}o.destroy=ah;function ha(){yt("init",e,t),dc(t||e.data,!1),K[q]?ia(q,K[q]):Kl(),Tr=Ke.show&&(Ke.width>0||Ke.height>0),wo=rn=!0,Ql(e.width,e.height)}return x.
forEach(uc),E.forEach(I$),n?n instanceof HTMLElement?(n.appendChild(f),ha()):n(o,ha):ha(),o}Tt.assign=dt;Tt.fmtNum=Fi;Tt.rangeNum=Ol;Tt.rangeLog=Cl;Tt.rangeAsinh=Li;Tt.orient=zo;Tt.pxRatio=Re;Tt.join=
y0;Tt.fmtDate=Ii,Tt.tzDate=A0;Tt.sync=Kp;{Tt.addGap=m_,Tt.clipGaps=Nl;let e=Tt.paths={points:nm};e.linear=sm,e.stepped=g_,e.bars=b_,e.spline=w_}var im=150,Rs=[.001,.01,.1,1,10,60,600,3600,21600,86400,604800],Ls=e=>getComputedStyle(document.documentElement).getPropertyValue(`--${e}`).trim();function Wn(e){let{title:t,times:n,lines:o,format:s,log:r}=e,
a=ie(null),i=ie(void 0),c=ie(e),[f,d]=z(null);c.current=e,Te(()=>{let h=a.current,$=new Tt({...E_(()=>c.current,d),width:h.clientWidth,height:im},[[]],h);i.current=$;let y=new ResizeObserver(()=>$.setSize(
{width:h.clientWidth,height:im})),_=()=>$.redraw(!1,!0);return y.observe(h),addEventListener("theme",_),document.fonts.ready.then(_),()=>{y.disconnect(),removeEventListener("theme",_),$.destroy()}},[]),
Te(()=>{let h=o.map(({values:$})=>r?$.map(y=>y===null?y:Math.max(y,Rs[0])):$);i.current?.setData([n,...h])},[n]);let m=({values:h})=>(f===null?h.findLast($=>$!==null):h[f])??null;return l`<section class="card plot">
		<header>
			<h2>${t}</h2>
			<div class="aside">${f!==null&&n[f]?fe(n[f]):Jr()}</div>
		</header>
		<div class="legend">
			${o.map(h=>l`
				<span class="key ${h.colour}">${h.label} <b>${s(m(h))}</b></span>
			`)}
		</div>
		<div class="canvas" ref=${a} role="img" aria-label="${t}, over time"></div>
	</section>`}function E_(e,t){let{lines:n,log:o,tick:s}=e(),r={stroke:()=>Ls("muted"),font:"11px Inter, sans-serif",ticks:{show:!1}};return{legend:{show:!1},padding:[12,16,0,0],cursor:{y:!1,drag:{x:!1},
sync:{key:"time"},points:{size:6}},scales:{y:o?{distr:3,range:(i,c,f)=>{let d=Math.min(Rs.findLastIndex(h=>h<=(c??.01)),Rs.length-2),m=Rs.find((h,$)=>$>d&&h>=(f??1))??f;return[Rs[Math.max(d,0)],m]}}:{
range:(i,c,f)=>[0,Math.max((f??0)*1.1,4)]}},axes:[{...r,size:26,space:70,grid:{show:!1},values:(i,c,f,d,m)=>c.map(h=>m>=86400||er(h)==="00:00"?_u(h):er(h))},{...r,size:60,space:28,grid:{stroke:()=>Ls(
"line"),width:1},values:(i,c)=>c.map(f=>f===null?"":s(f)),...o&&{splits:(i,c,f,d)=>Rs.filter(m=>m>=f&&m<=d),filter:(i,c)=>c}}],series:[{},...n.map(i=>({width:1.5,stroke:()=>Ls(i.colour),dash:i.dashed?
[4,4]:void 0,fill:i.filled?()=>`${Ls(i.colour)}1f`:void 0,points:{show:!1,size:3,fill:()=>Ls(i.colour),filter:A_}}))],hooks:{setCursor:[i=>t(i.cursor.idx??null)],draw:[i=>N_(i,e().marks)]}}}function A_(e,t){
let n=Array.from(e.data[t]??[]);return n.flatMap((o,s)=>o!==null&&(n[s-1]??n[s+1]??null)===null?[s]:[])}function N_(e,t){let{ctx:n,bbox:o}=e,s=Tt.pxRatio;n.save(),n.strokeStyle=n.fillStyle=Ls("muted"),
n.lineWidth=s,n.font=`${10*s}px Inter, sans-serif`,n.textAlign="center",n.textBaseline="bottom",n.setLineDash([2*s,3*s]);let r=-1/0;for(let{at:a,kind:i}of t){let c=Math.min(Math.round(e.valToPos(a,"x",
!0)),o.left+o.width);if(!(c>=o.left))continue;n.beginPath(),n.moveTo(c,o.top),n.lineTo(c,o.top+o.height),n.stroke();let f=Math.max(c,o.left+14*s);f-r>40*s&&n.fillText(i,r=f,o.top)}n.restore()}var cm=[["hour","Hour"],["day","Day"],["week","Week"]];function Xn(e){return cm.some(([t])=>t===e.range)?e.range:"hour"}function eo({range:e}){return l`<${Ln} label="Time range" options=${cm} param="range" value=${e} />`}
function qs(e,t){return B(oe("history",{range:e,...t}),e==="hour"?Me*2:Je)}function Fl(e,t){if(!e)return null;let n=e[t].slice(-1-Math.ceil(60/e.step),-1).filter(o=>o!==null);return n.length?n.reduce(
(o,s)=>o+s)*60/(n.length*e.step):null}var R_=30;function Vi(e,t){return Math.max(Math.min(e.findIndex(n=>n!==null)-1,t-R_),0)}function Ji({from:e,step:t},n){let o=lt()-(e+(n.length-1)*t),s=n.length-+(o<
30),r=Vi(n,s),a=c=>(c??[]).slice(r,s),i=c=>a(c.map((f,d)=>f===null?f:f*60/(d===c.length-1?Math.min(o,t):t)));return{times:a(n).map((c,f)=>e+(r+f)*t),cut:a,perMinute:i}}function um(e){let{times:t,cut:n,
perMinute:o}=Ji(e,e.pushed);return{times:t,pushed:o(e.pushed),done:o(e.done),failed:o(e.failed),postponed:o(e.postponed),waiting:n(e.waiting),wait_p50:n(e.wait_p50),wait_p95:n(e.wait_p95),run_p50:n(e.
run_p50),run_p95:n(e.run_p95)}}function Fs({history:e,backlog:t=!0}){let{data:n}=e,o=Ve(()=>n&&um(n),[n]);if(!n||!o)return l`<div class="plots absent"><${re} of=${e} /></div>`;if(!n.tracked)return l`<${L}>
			<${le} title="No history">
				Nothing has happened here lately, or it is not among the 200 busiest, which have a history of their own.
			<//>
		<//>`;let s={times:o.times,marks:n.marks,format:ot,tick:Vn},r=[{label:"Pushed",colour:"faint",values:o.pushed},{label:"Completed",colour:"accent",values:o.done,filled:!0},{label:"Failed",colour:"bad",
values:o.failed},...o.postponed.some(Boolean)?[{label:"Postponed",colour:"warn",values:o.postponed}]:[]],a=[{label:"Ready",colour:"accent",values:o.waiting,filled:!0}];return l`<div class="plots">
		<${Wn} key=${r.length} ...${s} title="Jobs a minute" lines=${r} />
		${t&&l`<${Wn} ...${s} title="Ready jobs" lines=${a} />`}
	</div>`}function Ds({history:{data:e}}){let t=Ve(()=>e&&um(e),[e]);if(!e?.tracked||!t)return null;let n={times:t.times,marks:e.marks,format:ce,tick:ce,log:!0},o=(s,r)=>[{label:"p95",colour:"faint",values:r},
{label:"Median",colour:"accent",values:s}];return l`<div class="plots">
		<${Wn} ...${n} title="Wait time" lines=${o(t.wait_p50,t.wait_p95)} />
		<${Wn} ...${n} title="Run time" lines=${o(t.run_p50,t.run_p95)} />
	</div>`}var Gi=["concurrency","rate","group_concurrency","group_rate"],fm=e=>e.endsWith("rate");function dm(e,t){let n=e[t];return n?typeof n=="string"?n:`${M(n)} at a time${t==="group_concurrency"&&n===1?", \
in order":""}`:"no limit"}function pm({queue:e}){let{limits:t,configured_limits:n,override_until:o}=e,s=Gi.filter(i=>t[i]||n[i]);if(s.length===0&&!o)return null;let r=s.map(i=>[ur(i),l`<div class="limit">
		<b>${dm(t,i)}</b>
		${t[i]!==n[i]&&l`<span class="muted">in place of ${dm(n,i)}</span>`}
		${e.waits_for===i&&l`<${de} tone="accent">Reached<//>`}
	</div>`]);return l`<${L} title="Limits" aside="for the whole cluster">
		<${Zt} rows=${r} />
		${o&&l`<footer>
			<span>The override ends <${ue} at=${o} /></span>
			<${Ge} verb="End override" act=${async()=>(await $e("DELETE",se("queues",e.queue,"limits")),{text:`The configured limits of ${e.queue} apply again.`})} style="small" />
		</footer>`}
	<//>`}function mm({queue:{queue:e,limits:t,configured_limits:n}}){let o=async r=>{let a=Gi.filter(c=>r[c]!=="").map(c=>[c,fm(c)?r[c].replace(/^0$/,""):Number(r[c])]),i=Number(r.for);return await $e("\
POST",se("queues",e,"limits"),{for:i,...Object.fromEntries(a)}),`The limits of ${e} are changed for ${ke(i)}.`},s=Gi.map(r=>l`<${yn} label=${ur(r)}>
		<input name=${r} autocomplete="off" placeholder=${n[r]||"no limit"}
			...${fm(r)?{}:{type:"number",min:0}}
			defaultValue=${t[r]===n[r]?"":String(t[r]||0)} />
	<//>`);return l`<${Dn} label="Limit…" of=${e} title="Override the limits of ${e}" verb="Override"
			act=${o}>
		<p>
			An empty field stays as configured, and 0 lifts a limit.
			Write a rate as <code>10/s</code>, <code>5/10s</code> or <code>100/m burst 20</code>.
		</p>
		<div class="fields">${s}</div>
		<${Do} />
	<//>`}function $m({queue:{queue:e,paused:t,paused_until:n}}){let o=async c=>(await $e("POST",se("queues",e,"pause"),{for:Number(c.for)}),`Paused ${e} for ${ke(Number(c.for))}.`),s=n?`until ${fe(C(n))}`:
"without an end",[r,a,i]=t?[`Replace the pause of ${e}?`,`It is paused ${s}. After this time, it would resume.`,"Replace"]:[`Pause ${e} for a time`,"What runs now will finish. The queue resumes by its\
elf.","Pause"];return l`<${Dn} label="Pause for…" of=${e} title=${r} verb=${i} act=${o}>
		<p>${a}</p>
		<${Do} />
	<//>`}function hm({queue:{paused:e,paused_until:t,held_until:n}}){if(e&&!t)return null;let o=t&&n&&Date.parse(n)>Date.parse(t)?n:t??n;return o&&l`<span class="muted">resumes <${ue} at=${o} /></span>`}var Qi=({queue:e,paused_names:t})=>t.map(n=>({...n,queue:e}));function kr({overview:{queues:e},name:t}){let n=e.paused_names.filter(o=>!t||o.name===t);return l`<${Dl} pauses=${n} more=${e.paused_names_total-
e.paused_names.length} />`}function Dl({pauses:e,more:t=0}){if(e.length+t===0)return null;let n=[{title:"Job class",cell:({name:s,queue:r,until:a})=>l`<div class="with-badge">
					<a class="row" href=${A("name",{name:s})} title=${s}><${st} name=${s} /></a>
				</div>
				<p class="remark muted">
					in <a href=${A("queue",{name:r})}>${r}</a>,${" "}
					${a?l`resumes <${ue} at=${a} />`:"until it is resumed"}
				</p>`},{title:"Waiting",style:"number w6",cell:({name:s,queue:r,jobs:a})=>l`<${_n} n=${a} label="paused in ${r}"
				href=${A("jobs",{queue:r,name:s,state:"delayed"})} />`},Be()&&{title:"Actions",style:"buttons w7",cell:s=>l`<${L_} ...${s} />`}],o=t>0&&l`<a href=${A("queues")}>${M(t)} more, with their queues</a>`;
return l`<${L} title="Paused classes" aside=${o}>
		<${we} label="Paused classes" columns=${n} rows=${e}
			id=${s=>JSON.stringify([s.queue,s.name])} />
	<//>`}function L_({name:e,queue:t}){return l`<${Ge} verb="Resume" of="${e} in ${t}" act=${async()=>(await $e("POST",se("queues",t,"resume"),{name:e}),{text:`Resumed ${e} in ${t}.`})} style="small" />`}
function Ki({name:e,style:t}){return l`<${Dn} label="Pause…" of=${e} style=${t} verb="Pause" act=${async({queue:o,for:s})=>{let r=Number(s);return await $e("POST",se("queues",o,"pause"),{name:e,for:r}),
`Paused ${e} in ${o}${r?` for ${ke(r)}`:""}.`}}
			title=${l`Pause <bdi>${e}</bdi>`}>
		<p>What runs now will finish. Its other jobs in this queue wait, and spend no attempt. Other classes go on.</p>
		<${q_} name=${e} />
		<${Do} endless />
	<//>`}function q_({name:e}){let t=ie(""),n=B(t.current?"":oe("jobs",{name:e,order:"newest",limit:1}),Je);t.current||=n.data?.jobs[0]?.queue??"";let o=B("queues?order=load&limit=100",Je);return l`<${yn} label="Queue">
			<input name="queue" list="fullest" required autocomplete="off" defaultValue=${t.current} />
		<//>
		<datalist id="fullest">${o.data?.queues.map(s=>l`<option value=${s.queue}></option>`)}</datalist>`}var F_=10;function Il({pending:e,delayed:t,reserved:n,failed:o,completed:s}){return{ready:e,delayed:t,reserved:n,failed:o,completed:s}}function gm({params:e,overview:t}){let n=[["load","Fullest"],["wa\
it","Oldest wait"],["name","A to Z"]],o=n.some(([f])=>f===e.order)?e.order:"load",s=Ct(e),r=B(oe("queues",{match:e.match,order:o,limit:it,offset:s||""}),ge),a=B("history/queues?range=hour",Je),{data:i}=r,
c=e.match?l`<${le} title="No queue has such a name">Try a shorter part of it.<//>`:l`<${Yi} />`;return l`<${_e} title="Queues">
			<${St} label="Find a queue" value=${e.match} />
			<${Ln} label="Order" param="order" value=${o} options=${n} />
		<//>
		<${Dl} pauses=${i?.queues.flatMap(Qi)??[]} />
		<${L}>
			${!i&&l`<${re} of=${r} />`}
			${i?.total===0&&c}
			${!!i?.total&&l`
				<${Zi} queues=${i.queues} unserved=${t.unserved} hour=${a.data}
					byWait=${o==="wait"} />
				<${Et} from=${s} total=${i.total} />
			`}
		<//>`}function Yi(){return l`<${le} title="No queues yet">
		Add a <code>[[worker]]</code> with its queues to pogod.toml, or a <code>[queue.NAME]</code> for remote workers.
		Then push a job.
	<//>`}function Wl({queue:e,unserved:t}){if(e.paused)return l`<${de} tone="warn">Paused<//>`;if(t.includes(e.queue))return l`<${de} tone="bad">No worker<//>`;if(e.held_until)return l`<${de} tone="warn">Held<//>`;
let{waits_for:n,paused_names:{length:o}}=e;return!n&&o>0?l`<${de} tone="warn">${D(o,"class","classes")} paused<//>`:n&&l`<span class="badge accent" title="Its jobs wait for ${vs(n)}">
		${cl(n)}
	</span>`}var bm=e=>e.paused||!!e.held_until;function Zi({queues:e,unserved:t,hour:n,brief:o,byWait:s}){let r=new Map(n?.rows.map(m=>[m.queue,m])),a=pi(),i=m=>{let h=a(m);return!h||!m.waiting_since||lt()-
C(m.waiting_since)<F_?null:l`<p class="remark muted">Backlog ${mi(h)}</p>`},c=(m,h,$)=>({title:m,style:`number w6 ${$}`,cell:y=>l`<${_n} n=${Il(y)[h]} href=${A("jobs",{queue:y.queue,state:h})}
			label="${m.toLowerCase()} in ${y.queue}" tone=${h==="failed"?"bad":void 0} />`}),f=m=>{let h=r.get(m.queue);return h&&n?.seconds?ot(h.done*60/n.seconds):pe},d=[{title:"Queue",cell:m=>l`<div class="with-badge">
				<a class="row" href=${A("queue",{name:m.queue})}>${m.queue}</a>
				<${Wl} queue=${m} unserved=${t} />
			</div>${i(m)}`},c("Ready","ready",""),!o&&c("Delayed","delayed","medium"),!o&&c(xt.reserved,"reserved","medium"),c("Failed","failed",s?"small":""),{title:"Oldest wait",style:`number w7 ${s?"":"smal\
l"}`,cell:m=>m.waiting_since?at(m.waiting_since):l`<span class="faint">${pe}</span>`},!o&&{title:"Completed/min",style:"number w8 large",cell:f},!o&&{title:"Run p95",style:"number w7 large",cell:m=>ce(
r.get(m.queue)?.run_p95??null)},!o&&Be()&&{title:"Actions",style:"buttons w7 medium",cell:m=>l`<${nr} kind="queues" name=${m.queue} paused=${bm(m)} style="small" />`}];return l`<${we} label="Queues" columns=${d} rows=${e}
		id=${m=>m.queue} />`}function _m({params:e,overview:t}){let{name:n=""}=e,o=B(se("queues",n),ge),s=Xn(e),r=qs(s,{queue:n}),a=fo({queue:n}),{data:i}=o,c=i&&l`
		<${Wl} queue=${i} unserved=${t.unserved} /><${hm} queue=${i} />
	`,f=l`<${_e} title=${n} above=${["Queues",A("queues")]} badge=${c}>
		${i&&l`
			<${nr} kind="queues" name=${n} paused=${bm(i)} />
			<${$m} queue=${i} /><${mm} queue=${i} />
			<${eo} range=${s} />
		`}
	<//>`;if(!i)return l`${f}<${re} of=${o} />`;let d=$=>({value:M(Il(i)[$]),href:A("jobs",{queue:n,state:$})}),m=i.waits_for?/pause|hold/.test(i.waits_for)?"a resume":"a limit":"a process",h=i.paused_names.
reduce(($,y)=>$+y.jobs,0);return l`${f}
		<div class="figures">
			<${Ee} label="Ready" ...${d("ready")} note="wait for ${m}" />
			<${Ee} label="Oldest wait" value=${i.waiting_since?at(i.waiting_since):pe}
				note="of those" />
			<${Ee} label="Delayed" ...${d("delayed")}
				note=${h?`${M(h)} of them paused`:"are not due yet"} />
			<${Ee} label=${xt.reserved} ...${d("reserved")} note="on workers" />
			<${Ee} label="Failed" ...${d("failed")} note="wait for you"
				tone=${i.failed?"bad":void 0} />
			<${Ee} label="Completed" ...${d("completed")} note="are kept" />
		</div>
		${o.problem?.status!==404&&l`<${D_} queue=${i} />`}
		${i.replaced>0&&l`<p class="reach muted">
			${D(i.replaced,"push has","pushes have")} replaced the payload of a waiting job.
		</p>`}
		<${Dl} pauses=${Qi(i)} />
		<div class="restraints"><${pm} queue=${i} /><${Rd} queue=${i} /></div>
		<${Fs} history=${r} />
		<${Ds} history=${r} />
		<${po} polled=${a} filter=${{queue:n}} />`}function D_({queue:e}){let t=pi(e.queue)(e);return l`<${V} tone=${t?.outlook==="grows"?"warn":"calm"}>
		The backlog ${t?mi(t):e.pending?"has no forecast yet":"is clear"}.
	<//>`}var Bl=e=>({of:e,jobs:[],scanned:0,total:0,cursor:"",requests:0,searching:!0});function wm(e,t){let n=oe("jobs",e),[o,s]=z(Bl(n)),r=ie(o),a=ie(new AbortController),i=d=>s(r.current=d);async function c(d,m){
a.current.abort();let{signal:h}=a.current=new AbortController;for(let $=d;$.searching;){try{let y=Math.min(m-$.jobs.length,4*it),_=await Un(oe("jobs",{...e,limit:y,cursor:$.cursor??""}),h),k=new Set($.
jobs.map(x=>x.id)),S=[...$.jobs,..._.jobs.filter(x=>!k.has(x.id))];$={of:n,jobs:S,readAt:$.readAt??Date.now(),scanned:$.scanned+_.scanned,total:_.total,reach:_.reach,leftOutNotices:$.leftOutNotices||!!_.
dead_letters_left_out,cursor:_.next_cursor,requests:$.requests+1,searching:_.next_cursor!==null&&S.length<m}}catch(y){$={...r.current,searching:!1,problem:nt(y)}}if(h.aborted)return;i($)}}Te(()=>{i(Bl(
n));let d=Ra(async(m,h)=>{let{jobs:$,requests:y,searching:_,cursor:k,problem:S}=r.current,x=y<=1&&!_&&(k===null||$.length>=it||!!S),E=Math.max($.length,tr().rows??0,it),T=ms(t.current)||!!t.current?.querySelector(
":checked");(h||x&&!T)&&await c(Bl(n),E)},ge*1.5);return()=>{d(),a.current.abort()}},[n]);let f=o.of===n?o:Bl(n);return La(f.searching&&f.requests===0),{...f,more(){i({...f,searching:!0,problem:void 0}),
Gr({rows:f.jobs.length+it}),c(r.current,f.jobs.length+it)},stop(){a.current.abort(),i({...r.current,searching:!1})}}}var I_=10;function ym({results:{readAt:e=Date.now(),searching:t}}){let n=(Date.now()-
e)/1e3;return n>=I_&&!t&&l`<div class="age">
		<p><span>This list is ${ke(n)} old.</span><button class="link" onClick=${An}>Refresh</button></p>
	</div>`}function vm({reach:e}){if(!e)return null;let t=e.queues.flatMap(({queue:r,since:a})=>a?[`${at(a)} in ${r}`]:[]),n=e.queues.filter(({since:r})=>!r).map(({queue:r})=>r),o=e.total-e.queues.length,
s=[e.total===0&&"Completed jobs are found only while they are kept.",n.length>0&&`Completed jobs are not kept in ${n.join(", ")}.`,t.length>0&&`Completed jobs reach back ${t.join(", ")}. Older ones ma\
y be gone.`,o>0&&`${D(o,"more queue has","more queues have")} dropped some.`];return l`<p class="reach muted">${s.filter(Boolean).join(" ")}</p>`}var Hl=["failed","ready","delayed"],Xi=({id:e,version:t,attempts:n})=>`${e} ${t} ${n}`;function xm({of:e,jobs:t,searching:n}){let[o,s]=z(new Set),r=t.filter(c=>Hl.includes(c.state)),a=r.filter(c=>o.has(
Xi(c))),i=c=>s(new Set(c.map(Xi)));return Te(()=>i([]),[e]),Te(()=>{!n&&a.length<o.size&&i(a)}),{offered:r,chosen:a,has:c=>o.has(Xi(c)),choose:i}}function Sm({offered:e,chosen:t,has:n,choose:o}){let s=t.
length>0&&t.length===e.length;return{title:l`<label>
			<span class="unseen">Select all jobs on this page</span>
			<input type="checkbox" checked=${s} indeterminate=${t.length>0&&!s}
				disabled=${e.length===0} onChange=${()=>o(s?[]:e)} />
		</label>`,style:"tick",cell:r=>Hl.includes(r.state)&&l`<label>
			<input type="checkbox" aria-label="Select job ${r.id}" checked=${n(r)}
				onChange=${()=>o(n(r)?t.filter(a=>a!==r):[...t,r])} />
		</label>`}}var W_={async change({queue:e,id:t,state:n}){let o=await $e("POST","jobs/retry",{queue:e,id:t,state:n});return o.count>0?"":o.skipped?"Another job has its unique key, or it has changed me\
anwhile.":"It is no longer among the failed jobs."},verb:"Retry",doing:"Retrying",done:"Retried"},B_={change:e=>ni(e).then(()=>""),verb:"Delete",doing:"Deleting",done:"Deleted",warning:"This cannot be\
 undone. The unfinished children of a ready or delayed job are cancelled."};function Tm({selection:{chosen:e,choose:t}}){if(e.length===0)return null;let n=e.filter(s=>s.state==="failed"),o=(s,r)=>Gn(a=>l`
		<${U_} deed=${s} jobs=${r} onEnd=${t} close=${a} />
	`);return l`<div class="selection" role="group" aria-label="Selected jobs">
		<b role="status">${M(e.length)} selected</b>
		<button class="link" onClick=${()=>t([])}>Clear</button>
		<div class="actions">
			${n.length>0&&l`<button class="primary" onClick=${()=>o(W_,n)}>
				Retry ${n.length<e.length?`${M(n.length)} failed`:D(n.length,"job")}
			</button>`}
			<button onClick=${()=>o(B_,e)}>Delete…</button>
		</div>
	</div>`}var H_=[0,401,403,502,503,504];async function j_(e,t){try{return{why:await e.change(t)}}catch(n){let{message:o,status:s,leavesDoubt:r}=nt(n);return{why:Oe(o),givesUp:H_.includes(s),inDoubt:r}}}
var z_=e=>e.toSorted((t,n)=>t.id.localeCompare(n.id,"en",{numeric:!0}));function U_({deed:e,jobs:t,onEnd:n,close:o}){let[s,r]=z(e.warning?"asking":"acting"),[{done:a,misses:i},c]=z({done:0,misses:[]}),
f=ie({halted:!1,closed:!1}).current,d=ie(null);async function m(){let _={done:a,misses:i},k=z_(t);for(let x of k){if(f.halted||f.closed)break;let{why:E,givesUp:T,inDoubt:j}=await j_(e,x);if(_=E?{..._,
misses:[..._.misses,{job:x,why:E,inDoubt:j}]}:{..._,done:_.done+1},c(_),T)break}n(f.closed?[]:k.slice(_.done+_.misses.length)),An();let S=_.done===t.length;if(!S&&!f.closed)return r("ended");f.closed||
o(),Rn({text:`${e.done} ${km(_,t.length)}.`,bad:!S})}Te(()=>()=>{f.closed=!0},[]),Te(()=>{s==="acting"&&(d.current?.focus(),m())},[s]);let h=D(t.length,"job"),$=t.length-a-i.length,y={asking:`${e.verb}\
 ${h}?`,acting:`${e.doing} ${h}\u2026`,ended:`${e.done} ${km({done:a,misses:i},t.length)}`}[s];return l`<h2 id="question" aria-live="polite">${y}</h2>
		${s==="asking"&&l`<p>${e.warning}</p>`}
		${s==="acting"&&l`<progress aria-label=${e.done} value=${1-$/t.length}></progress>`}
		${i.length>0&&l`<${V_} misses=${i} />`}
		${s==="ended"&&$>0&&l`<p>It ended before the other ${D($,"job")}.</p>`}
		<div class="actions">
			<button ref=${d} onClick=${s==="acting"?()=>f.halted=!0:o}>
				${{asking:"Cancel",acting:"Stop here",ended:"Close"}[s]}
			</button>
			${s==="asking"&&l`
				<button class="danger" onClick=${()=>r("acting")}>${e.verb} ${h}</button>
			`}
		</div>`}function km({done:e,misses:t},n){let o=t.filter(({inDoubt:r})=>r).length,s=o>0?`, and perhaps ${M(o)} more`:"";return e===n?D(n,"job"):`${M(e)} of ${D(n,"job")}${s}`}function V_({misses:e}){
return l`<ul class="misses" aria-label="Jobs that were left">
		${e.map(({job:t,why:n})=>l`<li>
			<a href=${He(t)}>${t.name&&l`<${st} name=${t.name} /> `}${t.id}</a>
			<p class="muted">${n}</p>
		</li>`)}
	</ul>`}var J_={q:"Anywhere",id:"Id",name_contains:"Class",name:"Whole class",tag:"Tag",group:"Group",text:"Payload",error:"Error"};function Mm({params:e,overview:t}){let{queue:n,state:o,reason:s,group:r}=e,a=Object.
keys(e).filter(j=>j!=="queue"&&j!=="state"),i=Od(e),{data:c}=B(n?se("queues",n):"",ge),f=n?c?.queue===n&&Il(c):t.jobs,d=o==="failed"&&!s&&ui(e),m=ui(e)?{...i,state:""}:{queue:n,reason:s},h=fo(d||s?m:void 0),
$=ie(null),y=wm({...i,order:o?"":"newest"},$),_=ie(new Map).current,k=h.data?.reasons.find(({key:j})=>j===s);k&&_.set(k.key,Nn(k.label)||"none was given");let S=_.get(s)??"",x=bl(e,S).filter(({key:j})=>j!==
"state"),E=n&&c&&l`<${Wl} queue=${c} unserved=${t.unserved} />`,T=a.length===0&&f;return l`<${_e} title="Jobs" above=${n&&[n,A("queue",{name:n})]} badge=${E}>
			${n&&r&&l`<${Ld} queue=${n} group=${r} />`}
			<${Md} filter=${i} reason=${S} />
		<//>
		<${G_} queue=${n} />
		<${xd} filter=${e} reloadedAt=${t.reloaded_at}
			hasRemote=${t.remote_workers.total>0} />
		${x.length>0&&l`<div class="chips">
			${x.map(({key:j,label:q,value:ee})=>l`<a class="chip" href=${ve({[j]:""})} title=${ee}>
				<span class="unseen">Remove the filter </span>
				<span class="muted">${q}</span>
				<bdi>${ee}</bdi>
				<${zt} name="close" />
			</a>`)}
		</div>`}
		<nav class="tabs" aria-label="States">
			<a href=${ve({state:"",reason:""})} aria-current=${!o}>
				All <span>${T&&M(Object.values(T).reduce((j,q)=>j+q))}</span>
			</a>
			${Object.entries(xt).map(([j,q])=>l`
				<a aria-current=${j===o} href=${ve({state:j,reason:j==="failed"?s:""})}>
					${q} <span>${T&&M(T[j])}</span>
				</a>
			`)}
		</nav>
		${d&&(h.data?.reasons.length??0)>1&&l`
			<${po} polled=${h} filter=${e} most=${4} />
		`}
		<div ref=${$}><${K_} results=${y} state=${o} narrowed=${a.length>0} /></div>
		${y.leftOutNotices&&y.jobs.length>0&&l`<p class="reach muted"><${Pm} /></p>`}
		<${vm} reach=${y.reach} />`}function Pm(){return l`The totals include the notices with which pogod reports failed jobs, but this list does not.${" "}
		<a href=${ve({dead_letter:"1"})}>Show the failure notices</a>`}function G_({queue:e=""}){let[t,n]=z(e),[o,s]=z(!1);It(()=>n(e),[e]);let r=B(o?oe("queues",{match:t.trim(),order:"load",limit:20}):"",Je);
function a(i){i.preventDefault();let{field:c,words:f}=i.target;co(ve({queue:t.trim(),...f.value.trim()&&{[c.value]:f.value.trim()}})),f.value=""}return l`<form class="search" role="search" onSubmit=${a}>
		<input type="search" name="words" aria-label="Search jobs"
			placeholder="Id, class, tag, error, or order: 1234" />
		<select name="field" aria-label="Where to search">
			${Object.entries(J_).map(([i,c])=>l`<option value=${i}>${c}</option>`)}
		</select>
		<input list="queues" aria-label="Queue" placeholder="All queues" autocomplete="off" value=${t}
			onInput=${i=>n(i.currentTarget.value)}
			onFocus=${()=>s(!0)} onBlur=${()=>s(!1)} />
		<datalist id="queues">${r.data?.queues.map(i=>l`<option value=${i.queue}></option>`)}</datalist>
		<button>Search</button>
	</form>`}var Q_=new Map([["ready","Pushed"],["delayed","Due"],["reserved","Started"],["failed","Failed"],["completed","Ended"]]);function K_({results:e,state:t="",narrowed:n}){let{jobs:o,searching:s,
cursor:r,scanned:a,total:i,requests:c,problem:f}=e,d=ll(o.some(k=>k.state==="reserved"&&k.progress)),m=xm(e),h=[Be()&&(!t||Hl.includes(t))&&Sm(m),{title:"Job",cell:k=>l`<${X_} job=${k} withState=${!t} latest=${d(
k)} />`},{title:"Queue",style:"w9 medium",cell:k=>l`<a class="quiet" href=${ve({queue:k.queue})}>${k.queue}</a>`},{title:"Attempts",style:"number w6 large muted",cell:k=>l`<span title=${nl(k)}>${$f(k)}</span>`},
{title:"Run time",style:"number w7 medium",cell:k=>l`<${Om} job=${k} />`},{title:Q_.get(t)??"When",style:"number w7 muted",cell:k=>l`
				${t&&ir(k)?"no time-out":l`<${ue} at=${Y_(k,t)} />`}
				<${Om} job=${k} below />
			`},Be()&&t!=="completed"&&{title:"Actions",style:"buttons w9 small",cell:k=>l`<${$l} job=${k} inRow />`}],$=c>0&&r!==null,y=n||e.leftOutNotices&&o.length<it,_=n?`${D(o.length,"job")} found in ${M(a)}\
 of ${M(Math.max(i,a))}`:`${M(o.length)} of ${M(i)}`;return l`<${L}>
		<${ym} results=${e} />
		${f&&(nt(f).status===404?l`<${le} title="No queue has this name">
				Look in <a href=${ve({queue:""})}>all queues</a>, or see <a href=${A("queues")}>their names</a>.
			<//>`:l`<${V} tone="bad">${Oe(f.message)}<//>`)}
		${y&&$&&l`<div class="searching" role="status">
			<span>${s?"Searching\u2026 ":""}${_}</span>
			<progress aria-label="Searched" value=${Math.min(a/(i||1),1)}></progress>
			<button class="small" onClick=${s?e.stop:e.more}>
				${s?"Stop":"Search on"}
			</button>
		</div>`}
		${o.length>0&&l`
			<${we} label="Jobs" columns=${h} rows=${o} id=${k=>k.id} />
			<${Tm} selection=${m} />
			<footer>
				<span>${$?_:D(o.length,"job")}</span>
				${$&&l`
					<button aria-disabled=${s} onClick=${()=>s||e.more()}>Show more</button>
				`}
			</footer>
		`}
		${c===0&&!f&&l`<div class="loading"></div>`}
		${o.length===0&&r===null&&(e.leftOutNotices?l`<${le} title="Only failure notices"><${Pm} /><//>`:l`<${tw} state=${t} narrowed=${n} />`)}
	<//>`}function Y_(e,t){return t&&pl(e)?null:e.ended_at??e.reserved_at??(t?e.due_at:e.ready_at)??e.pushed_at}function Om({job:e,below:t}){let n=Ve(lt,[e]),o=e.state==="reserved"&&e.reserved_at,s=o?[C(
o),n]:e.last_attempt&&Z_(e.last_attempt);if(!s)return!t&&l`<span class="faint">${pe}</span>`;let r=ce(s[1]-s[0]);if(!o&&e.step_count>0){let i="Its page has the time of each step";return t?l`<p class="ran" title=${i}>last run<br />${r}</p>`:
l`<span title=${i}>${r}</span><p class="muted">last run</p>`}let a=o?"So far":"Of its last attempt";return t?l`<p class="ran" title=${a}>${o?"for":"ran"} ${r}</p>`:l`<span title=${a}>${r}</span>`}var Z_=e=>[
C(e.started_at),C(e.ended_at)];function X_({job:e,withState:t,latest:n}){let o=Ve(()=>Xf(e.payload,e.tags),[e.payload,e.id]),s=e.waits_for&&e.waits_for!=="pause"&&l`<${Pf} job=${e} />`,r=Ve(()=>({progress:e.
progress}),[e]);r.progress=n??r.progress;let a=e.state==="delayed";return l`<div class="with-badge wraps">
			<a class="row" href=${He(e)}>${e.name?l`<${st} name=${e.name} />`:e.id}</a>
			${(t||a||e.stopping||e.stopped)&&l`<${ml} job=${e} />`}
			${e.original_id!==e.id&&l`<${de}>Repeated<//>`}
		</div>
		${e.dead_letter&&l`<p class="muted">pogod's notice of a failed job</p>`}
		${o&&l`<p class="arguments">${o}</p>`}
		${e.progress&&e.state!=="completed"&&l`
			<${qn} of=${r.progress} running=${e.state==="reserved"} />
		`}
		${e.awaits&&l`<p class="muted"><${mr} awaits=${e.awaits} /></p>`}
		${a&&t&&e.due_at&&!ir(e)&&l`<p class="muted">
			${e.awaits&&e.awaits.kind!=="sleep"?"Times out":"Due"} <${ue} at=${e.due_at} />
		</p>`}
		${e.children&&l`<${Xa} of=${e.children} />`}
		${e.parent&&l`<p class="muted"><${dl} parent=${e.parent} /></p>`}
		${(e.group||s)&&l`<p class="grouped muted">
			${e.group&&l`<a class="tag" href=${ve({queue:e.queue,group:e.group})} title=${e.group}>
				<span class="muted">Group </span><bdi>${e.group}</bdi>
			</a>`}
			<span>${s}</span>
		</p>`}
		${e.reason&&e.state!=="completed"&&l`
			<p class="reason ${e.state==="failed"?"bad":"muted"}">${fs(e.reason)}</p>
		`}`}var ew=new Map([["ready",["No job is ready","Each job has found a free process."]],["delayed",["No job is delayed","Jobs show here while they wait for their time, a signal, other jobs or a resum\
e."]],["reserved",["No job is running","A job shows here while a worker runs it."]],["failed",["No failed jobs","A job that has used up its attempts is kept here, until you retry or delete it."]],["co\
mpleted",["No completed jobs","A queue's max_completed and retain_completed say how many it keeps."]]]);function tw({state:e,narrowed:t}){if(t)return l`<${le} title="No job matches">
			${e?l`Remove a filter, or <a href=${ve({state:"",reason:""})}>look in all states</a>.`:"Remove a filter."}
		<//>`;let[n,o]=ew.get(e)??["No jobs yet","Push one with pogo_queue_push(), or with pogod queue push."];return l`<${le} title=${n}>${o}<//>`}function Am({params:{prefix:e,from:t}}){return l`<${_e} title="Locks"><${St} label="Name begins with" param="prefix" value=${e} /><//>
		<${nw} />
		<${ow} prefix=${e} from=${t} />`}var Cm=.9;function nw(){let{data:e}=B("kv",ge);if(!e)return l`<div class="figures absent"></div>`;let{locks:t,values:n,capacity:o,waiters:s,totals:r}=e,a=Object.entries(
{locks:t,values:n}).map(([c,f])=>({name:c,share:Math.max(f.keys/o.keys,f.bytes/o.bytes),note:`${Yt(f.bytes)} of ${Yt(o.bytes)}`})),i=`of at most ${Vn(o.keys)}`;return l`${a.map(({name:c,share:f})=>f>=
Cm&&l`<${V} tone="warn">
			<b>The space for ${c} is ${Eo(f)} full.</b> When it is full, new ones are refused.
		<//>`)}
		<div class="figures">
			<${Ee} label="Locks held" value=${M(t.keys)} note=${i} />
			<${Ee} label="Waiting for a lock" value=${M(s)} note="calls on this node" />
			<${Ee} label="Locks taken" value=${M(r.acquired)}
				note="so far; ${Vn(r.forced)} freed by force" />
			<${Ee} label="Values" value=${M(n.keys)} note=${i} />
			${a.map(({name:c,share:f,note:d})=>l`<${Ee} label="Space used by ${c}"
				value=${Eo(f)} note=${d} tone=${f>=Cm?"warn":void 0} />`)}
		</div>`}function ow({prefix:e,from:t}){let n=B(oe("locks",{prefix:e,cursor:t,limit:it}),ge),o=hs();if(!n.data)return l`<${L}><${re} of=${n} /><//>`;let{locks:s,cursor:r,now:a}=n.data,i=[{title:"Lock",
style:"lock",cell:({name:c})=>l`<${lw} name=${c} />`},{title:"Holder",style:"holder",cell:({name:c,origin:f,node:d,owner:m,holder:h})=>l`<${aw} origin=${f} />
				<p class="muted" title="Owner ${m}">on <bdi>${o(d)}</bdi>, owner <bdi>${m}</bdi></p>
				<${iw} state=${h} name=${c} />`},ec("Held for","w7",({since:c})=>l`
			<time datetime=${c} title="Since ${fe(C(c))}">${at(c)}</time>
		`),ec("Expires","w9",c=>l`<${cw} lock=${c} at=${a} />`),ec("Fencing no.","w8 muted",({fence:c})=>l`<span title=${c}>${c}</span>`),Be()&&{title:"Actions",style:"buttons w6",cell:c=>l`<${uw} lock=${c} />`}];
return l`<div class="locks"><${L}>
		${s.length===0?l`<${sw} prefix=${e} paged=${!!(t||r)} />`:l`<${we} label="Locks" columns=${i} rows=${s}
				id=${c=>c.name} />`}
		${(t||r)&&l`<footer>
			<span>In the order of their names</span>
			<div class="actions">
				${t&&l`<a class="button" href=${ve({from:""})}>First</a>`}
				${r&&l`<a class="button" href=${ve({from:r})}>Next</a>`}
			</div>
		</footer>`}
	<//></div>`}function ec(e,t,n){return{title:e,style:`number ${t}`,cell:o=>l`<p class="repeated">${e}</p>${n(o)}`}}function sw({prefix:e,paged:t}){return t?l`<${le} title="No lock on this page">They were released, or have expired.<//>`:
e?l`<${le} title="No lock name begins with that">
			Upper and lower case differ, and Laravel's names begin with the prefix of its cache.
			See <a href=${ve({prefix:""})}>all locks</a>.
		<//>`:l`<${le} title="No lock is held">
		Take one with <code>pogo_lock_acquire()</code>, or with <code>Cache::lock()</code> on one of pogod's cache
		stores. It shows here until it is released or expires.
	<//>`}var Nm="laravel_unique_job:",rw=[[Nm,"Unique job"],["laravel-queue-overlap:","Job without overlapping"],["framework/schedule-","Scheduled task"]];function lw({name:e}){let[t,n]=rw.find(([s])=>e.
includes(s))??[];if(!t)return l`<bdi>${jl(e)}</bdi>`;let o=e.slice(0,e.indexOf(t)+t.length);return l`<bdi><span class="muted">${jl(o)}</span>${jl(e.slice(o.length))}</bdi>
		<a class="tag" href=${ve({prefix:o,from:""})}>${n}</a>`}function jl(e){return e.match(/[^:/\\]*[:/\\]*/g)?.map(t=>l`${t}<wbr />`)}function aw({origin:e}){if(!e)return l`<span class="muted">Not recorded</span>`;
let{kind:t,name:n,id:o}=e,s=t==="job"?He(e):t==="schedule"&&A("schedule",{name:n}),r=l`<${st} name=${n||o} />`;return l`<div title=${n}>
		<span class="muted">${t==="api"?"API":t[0].toUpperCase()+t.slice(1)} </span>
		${s?l`<a href=${s}>${r}</a>`:r}
	</div>`}var Em={running:{text:"Still runs",tone:"good",hint:"What took this lock has not ended."},ended:{text:"Has ended",tone:"warn",hint:"It did not release the lock. That may be intended, as for a\
 unique job that waits."},unknown:{text:"Not known if it runs",tone:"calm",hint:"Its node does not answer, or cannot see it: a page of php-fpm, a remote worker, or an HTTP client."}};function iw({state:e="\
unknown",name:t}){let{text:n,tone:o,hint:s}=Em[e]??Em.unknown,r=e==="ended"&&t.includes(Nm);return l`<p class="holder-state" title=${s}><${de} tone=${r?"calm":o}>${n}<//></p>`}function cw({lock:{expires_in:e,
tied:t},at:n}){let o=C(n)+(e??0),s=o-lt()<1?"now":`in ${ke(o-lt())}`;return l`${e!==null&&l`<span title=${fe(o)}>${s}</span>`}
		${e===null&&(t?"with its job":"never")}
		${e!==null&&t&&l`<p class="muted">or with its job</p>`}`}function uw({lock:{name:e,owner:t,fence:n,holder:o}}){let s=async()=>{let a=await $e("POST","locks/force-release",{name:e,fence:n});return a.
ok?{text:"Released the lock."}:a.fence?{text:"The lock has changed hands, and was not released. Look at its new holder.",bad:!0}:{text:"The lock was free already."}},r=l`<b><bdi>${jl(e)}</bdi></b> is held by <bdi>${t}</bdi>.
		${" "}${o==="ended"?"What took it has ended.":"The holder is not stopped, and is not told."}
		${" "}Others can take the lock at once, so the work that it guards may run twice at the same time.`;return l`<${Ge} verb="Release" of=${e} style="small" act=${s} ask=${["Release this lock?",r]} />`}var fw=["pushed","done","failed","wait_p50","wait_p95","run_p50","run_p95"],Rm=({name:e,queue:t})=>e?{name:e}:{queue:t,unnamed:1},Lm=e=>B(oe("history/names",{range:e}),Me*2),qm=(e,t)=>t?ot(e.done*60/t):
pe,Fm=({done:e,failed:t})=>t?`${ot(Math.round(t*1e3/(e+t))/10)}%`:pe;function Dm(e,t){let n=e?.slower?.find(({name:o,queue:s})=>o===t.name&&s===t.queue);return n?`Slower since the reload: from ${ce(n.
before)} to ${ce(n.after)}`:""}function Im({params:e,overview:t}){let n=Xn(e),o=Lm(n),s=fw.find(_=>_===e.order)??"done",r=Ct(e),{rows:a=[],other:i=null,seconds:c=0}=o.data??{},f=new Map(a.map(_=>[_,Dm(
o.data,_)])),d=a.filter(_=>$s(_.name||_.queue,e.match)).sort((_,k)=>(k[s]??-1)-(_[s]??-1)),m=!e.order&&!!o.data?.slower;m&&d.sort((_,k)=>+!f.get(_)-+!f.get(k)),i&&!e.match&&d.push(i);let h=(_,k,S)=>({
title:_,order:k,style:`number w7 ${S}`,cell:x=>ce(x[k])}),$=[{title:"Job class",cell:_=>_===i?l`<span class="muted">All others</span>`:l`<a class="row"
						href=${A("name",{name:_.name,queue:_.name?"":_.queue,range:e.range})}>
					${_.name?l`<${st} name=${_.name} />`:l`<span class="muted">Unnamed in </span>${_.queue}`}
				</a>
				${f.get(_)&&l`<p class="remark warn">${f.get(_)}</p>`}`},{title:"Completed",order:"done",style:"number w7",cell:_=>M(_.done)},{title:"A minute",style:"number w6 huge",cell:_=>qm(_,c)},{title:"Fail\
ed",order:"failed",style:"number w6",cell:_=>_===i?M(_.failed):l`<${_n} n=${_.failed} tone="bad" label="failed"
					href=${A("jobs",{state:"failed",...Rm(_)})} />`},{title:"Failure rate",style:"number w7 large muted",cell:Fm},h("Median wait","wait_p50","large"),h("Wait p95","wait_p95","medium"),h("Median run",
"run_p50","medium"),h("Run p95","run_p95","small"),Be()&&{title:"Actions",style:"buttons w7 large",cell:_=>_.name&&l`<${Ki} name=${_.name} style="small" />`}],y=e.match?"No job has had such a class":`\
No jobs in the last ${n}`;return l`<${_e} title="Job classes">
			<${St} label="Find a class" value=${e.match} />
			<${eo} range=${n} />
		<//>
		<${kr} overview=${t} />
		<${L}>
			${!o.data&&l`<${re} of=${o} />`}
			${o.data&&d.length===0&&l`<${le} title=${y}>
				Push jobs with the option <code>name</code>, and each kind gets a row here.
				Laravel's jobs are named after their class.
			<//>`}
			${d.length>0&&l`
				<${we} label="Job classes" columns=${$} order=${m?void 0:s}
					rows=${d.slice(r,r+it)}
					id=${_=>`${_.queue} ${_.name}`} />
				<${Et} from=${r} total=${d.length} />
			`}
		<//>`}function Wm({params:e,overview:t}){let{name:n="",queue:o=""}=e,s=Rm(e),r=Xn(e),a=qs(r,s),i=fo(s),{data:c}=Lm(r),f=c?.rows.find(h=>h.name===n&&(n||h.queue===o)),d=f&&Dm(c,f),m=["Job classes",A(
"names",{range:e.range})];return l`<${_e} title=${n||`Unnamed in ${o}`} above=${m}>
			<a class="button" href=${A("jobs",s)}>Show its jobs</a>
			${n&&l`<${Ki} name=${n} />`}
			<${eo} range=${r} />
		<//>
		${d&&l`<${V} tone="warn">${d}, in the median.<//>`}
		<div class="figures">
			<${Ee} label="Completed" value=${f?M(f.done):pe}
				note="${f&&c?qm(f,c.seconds):0} a minute"
				href=${A("jobs",{state:"completed",...s})} />
			<${Ee} label="Failed" value=${f?M(f.failed):pe}
				note=${f?.failed?`${Fm(f)} of those that ended`:`in the last ${r}`}
				tone=${f?.failed?"bad":void 0} href=${A("jobs",{state:"failed",...s})} />
			<${Ee} label="Median wait" value=${ce(f?.wait_p50??null)} note="half start sooner" />
			<${Ee} label="Wait p95" value=${ce(f?.wait_p95??null)} note="1 in 20 waits longer" />
			<${Ee} label="Median run" value=${ce(f?.run_p50??null)} note="half are quicker" />
			<${Ee} label="Run p95" value=${ce(f?.run_p95??null)} note="1 in 20 runs longer" />
		</div>
		${n&&l`<${kr} overview=${t} name=${n} />`}
		<${Fs} history=${a} backlog=${!1} />
		<${Ds} history=${a} />
		<${po} polled=${i} filter=${s} />`}var dw=4,Bm={problem:"bad",warning:"warn",hint:"calm"};function Hm({overview:e}){let[t,n]=z(!1),o=e.problems,s=o.filter(({level:d})=>d!=="hint"),r=Math.min(Math.max(s.length,2),dw),[a,i]=pw(s),c=D(e.nodes.
total,"node"),f=D(e.queues.total,"queue");return l`<section class="card health" aria-label="Health">
		<header>
			<h2 class=${i}><${zt} name=${i} />${a}</h2>
			<div class="aside">${c} · ${f} · ${hw(e)} · ${$w(e.backup)}</div>
		</header>
		${o.length>0&&l`<ul>${(t?o:o.slice(0,r)).map(mw)}</ul>`}
		${o.length>r&&l`<footer>
			<button class="link" onClick=${()=>n(!t)}>
				${t?"Show fewer":gw(s.length-r,o.length-Math.max(s.length,r))}
			</button>
		</footer>`}
	</section>`}function pw(e){let t=ds();return t?[`Unknown since ${fe(t.since)}`,"warn"]:e.length===0?["All is well","good"]:[`${D(e.length,"thing needs","things need")} attention`,Bm[e[0].level]]}function mw({
level:e,since:t,text:n,detail:o,advice:s,view:r}){let a=[o,s,e==="hint"?"":`it began ${Jn(t)}`].filter(Boolean).map(Oe);return l`<li class=${Bm[e]}>
		<p>${r?l`<a href=${`#/${r}`}>${Oe(n)}</a>`:l`<b>${Oe(n)}</b>`}${" "}
			<span class="muted">${a.join(" ")}</span></p>
	</li>`}function $w(e){return(e?`last backup ${ke(e.age_seconds)} ago`:"no backup yet").replaceAll(" ","\xA0")}function hw(e){let t=D(e.processes.total,"worker process","worker processes");if(e.remote_workers.
total===0)return t;let n=D(e.remote_workers.total,"remote worker");return e.processes.total>0?`${t} \xB7 ${n}`:n}function gw(e,t){return`Show ${[e>0&&`${e} more`,t>0&&D(t,"hint")].filter(Boolean).join(
", and ")}`}var bw={piled_up:"Rows pile up",unswept:"Nobody sweeps it"};function jm({list:e}){if(!e.total)return null;let{outboxes:t,total:n}=e;return l`<${L} title=${n===1?"Outbox":"Outboxes"} aside="Jobs that wait in a database">
		<ul class="outboxes">${t.map(o=>l`<${_w} key=${o.name} outbox=${o} />`)}</ul>
		${n>t.length&&l`<footer>
			<span>${M(t.length)} of ${M(n)}. <code>pogod outbox ls</code> lists all.</span>
		</footer>`}
	<//>`}function _w({outbox:e}){let{name:t,waiting:n,refused:o,refusal:s,oldest_age:r,swept_ago:a,stale:i,receipts:c,trouble:f}=e,d=[[i?"Were waiting":"Waiting",a===null?pe:M(n)],["Refused",a===null?pe:
M(o)],["Oldest row",r===null?pe:ke(r)],["Receipts",M(c)]];return l`<li>
		<div>
			<div class="name">
				<bdi>${t}</bdi>
				${f&&l`<${de} tone="warn">${bw[f]??f}<//>`}
			</div>
			<p class="muted"><${ww} outbox=${e} /></p>
		</div>
		<dl>${d.map(([m,h])=>l`<div><dt>${m}</dt><dd>${h}</dd></div>`)}</dl>
		${s&&l`<p class="refusal"><span class="muted">Refused:</span> <bdi>${s}</bdi></p>`}
	</li>`}function ww({outbox:{swept_ago:e,stale:t,sweeper:n}}){return e===null?l`<b>Never swept</b>`:t?l`<b>Not swept for ${ke(e)}</b>, last by <bdi>${n}</bdi>`:l`Swept ${ke(e)} ago by <bdi>${n}</bdi>`}var yw=[["reload","Since reload"],["5m","5 min"],["1h","Hour"],["24h","Day"],["168h","Week"]],vw=["failed","requests","p50","p95"],zm=5;function Um({params:e}){let{since:t="1h",route:n=""}=e,o=B(oe("p\
ages",{since:t,route:n}),/^(reload|5m|1h)$/.test(t)?ge:Je),{data:s}=o,r=n?["Pages",A("pages",{since:e.since})]:void 0,a=l`<${_e} title=${n||"Pages"} above=${r}>
		${!n&&l`<${St} label="Find a route" value=${e.match} />`}
		<${Ln} label="Time range" options=${yw} param="since" value=${t} />
	<//>`;return s?l`${a}
		${s.missing.map(({node:i,reason:c})=>l`<${V} tone="warn">
			<b>The pages of node ${i} are missing.</b> ${Oe(c)}
		<//>`)}
		<${Km} sums=${s.total} label="Requests" note="since ${fe(C(s.since))}" />
		<${kw} pages=${s} params=${e} />
		${s.errors.length>0&&l`<${xw} errors=${s.errors.filter(i=>Gm(i,e))} />`}
		<${Tw} range=${Sw(s.since)} route=${n} />
		${s.nodes.length+s.missing.length>1&&l`<${Ow} nodes=${s.nodes} />`}`:l`${a}<${re} of=${o} />`}function Vm({pages:e}){if(e.requests===0&&e.failed_since_reload===0)return null;let t=e.missing.length>0?
`${D(e.missing.length,"node is","nodes are")} missing`:`in the last ${e.seconds/60} minutes`;return l`<${Km} sums=${e} label="Pages" note=${t} href=${A("pages",{since:"5m"})} />`}var Jm=({method:e,route:t})=>`${e}\
 ${t}`,Gm=(e,t)=>$s(Jm(e),t.match),Qm=({failed:e,requests:t})=>e?Eo(e/t):pe;function Km({sums:e,label:t,note:n,href:o}){return l`<div class="figures four">
		<${Ee} label=${t} value=${M(e.requests)} note=${n} href=${o} />
		<${Ee} label="Failed pages" value=${M(e.failed)} tone=${e.failed?"bad":void 0}
			note=${e.failed?`${Qm(e)} of them`:"no 5xx"} href=${o} />
		<${Ee} label="Median page time" value=${ce(e.p50)} note="half are quicker" href=${o} />
		<${Ee} label="Page time p95" value=${ce(e.p95)} note="1 in 20 takes longer" href=${o} />
	</div>`}var Ym=[{title:"Requests",order:"requests",style:"number w6 small",cell:e=>M(e.requests)},{title:"Failed",order:"failed",style:"number w6",cell:({failed:e})=>e?l`<b class="bad">${M(e)}</b>`:l`<span class="faint">0</span>`},
{title:"Failure rate",style:"number w7 medium muted",cell:Qm},{title:"Median",order:"p50",style:"number w6 medium",cell:e=>ce(e.p50)},{title:"p95",order:"p95",style:"number w6",cell:e=>ce(e.p95)}];function Zm({
route:e}){return l`<a class="row route" href=${ve({route:e.route,match:"",from:""})}>
		<span class="muted">${e.method}</span> <bdi>${e.route}</bdi>
	</a>`}function kw({pages:{routes:e,other:t},params:n}){let o=vw.find(i=>i===n.order)??"failed",s=Ct(n),r=e.filter(i=>Gm(i,n)).sort((i,c)=>(c[o]??-1)-(i[o]??-1));t&&!n.match&&r.push({...t,method:"",route:"",
guessed:!1});let a=[{title:"Route",cell:i=>i.route?l`<${Zm} route=${i} />`:l`<span class="muted">All others</span>`},...Ym];return l`<${L}>
		${r.length===0&&l`<${le} title=${n.match?"No such route":"No pages in this time"}>
			Each request that PHP answers is counted here. Static files and WebSockets are not.
		<//>`}
		${r.length>0&&l`
			<${we} label="Routes" columns=${a} order=${o} rows=${r.slice(s,s+it)}
				id=${i=>`${i.guessed} ${Jm(i)}`} />
			<${Et} from=${s} total=${r.length} />
		`}
		${r.some(i=>i.guessed)&&l`<footer>
			<p>Some routes are guessed from paths. A page names its own with <code>pogo_page_route()</code>.</p>
		</footer>`}
	<//>`}function xw({errors:e}){let[t,n]=z(!1),o=ie(null),s=ie(e);if(ms(o.current)||(s.current=e),e.length===0)return null;let r=e.length>zm&&l`<button class="link" onClick=${()=>n(!t)}>
		${t?"Show fewer":`Show all ${M(e.length)}`}
	</button>`;return l`<${L} title="Latest errors" aside=${r}>
		<ul class="page-errors" ref=${o}>
			${(t?s.current:s.current.slice(0,zm)).map(a=>l`<li>
				<div>
					<${de} tone="bad">${a.status}${a.status<500&&", cut off"}<//>
					<${Zm} route=${a} />
					<span class="muted"><${ue} at=${a.at} /> on <bdi>${a.node}</bdi></span>
				</div>
				<p class=${a.message?"":"muted"}>${a.message||"The page gave no reason."}</p>
			</li>`)}
		</ul>
	<//>`}function Sw(e){let t=(lt()-C(e))/3600;return t>24.5?"week":t>1.05?"day":"hour"}function Tw({range:e,route:t}){let n=B(oe("history/pages",{range:e,route:t}),e==="hour"?Me*2:Je),{data:o}=n,s=Ve(()=>o&&
Ji(o,o.requests),[o]);if(!o||!s)return l`<div class="plots absent"><${re} of=${n} /></div>`;let r={times:s.times,marks:o.marks},a=[{label:"Requests",colour:"accent",values:s.perMinute(o.requests),filled:!0},
{label:"Failed",colour:"bad",values:s.perMinute(o.failed)}],i=[{label:"p95",colour:"faint",values:s.cut(o.p95)},{label:"Median",colour:"accent",values:s.cut(o.p50)}];return l`<div class="plots">
		<${Wn} ...${r} title="Pages a minute" lines=${a} format=${ot} tick=${Vn} />
		<${Wn} ...${r} title="Page time" lines=${i} format=${ce} tick=${ce} log />
	</div>`}function Ow({nodes:e}){let t=[{title:"Node",cell:n=>l`<bdi>${n.node}</bdi>`},{title:"Since",style:"number w8 large muted",cell:n=>l`<${ue} at=${n.since} />`},...Ym.map(n=>({...n,order:void 0}))];
return l`<${L} title="By node">
		<${we} label="Pages by node" columns=${t} rows=${e}
			id=${n=>n.node} />
	<//>`}function Xm({params:e,overview:t}){let n=Xn(e),o=qs(n),s=B(n==="hour"?"":"history?range=hour",ge*5),r=o.data?.step===10?o.data:s.data,a=B("queues?order=wait&limit=6",ge*2),i=fo({}),{jobs:c,oldest:f}=t;
return l`<${_e} title="Overview"><${eo} range=${n} /><//>
		<${Hm} overview=${t} />
		<div class="figures">
			<${Ee} label="Pushed" value=${ot(Fl(r,"pushed"))}
				note="jobs a minute" href=${A("names")} />
			<${Ee} label="Completed" value=${ot(Fl(r,"done"))}
				note="jobs a minute" href=${A("jobs",{state:"completed"})} />
			<${Ee} label="Ready" value=${M(c.ready)}
				note="and ${M(c.delayed)} delayed" href=${A("jobs",{state:"ready"})} />
			<${Ee} label="Oldest wait" value=${f?at(f.since):pe}
				note=${f?`in ${f.queue}`:c.ready?"all are paused or parked":"no job waits"}
				href=${f?A("queue",{name:f.queue}):A("queues")} />
			<${Ee} label=${xt.reserved} value=${M(c.reserved)}
				note="on ${Mw(t)}" href=${A("workers")} />
			<${Ee} label="Failed" value=${M(c.failed)} tone=${c.failed?"bad":void 0}
				note="${ot(Fl(r,"failed"))} more a minute" href=${A("jobs",{state:"failed"})} />
		</div>
		<${kr} overview=${t} />
		<${Vm} pages=${t.pages} />
		<${jm} list=${t.outboxes} />
		<div class="halves">
			<${L} title="Queues, by oldest wait"
					aside=${l`<a href=${A("queues",{order:"wait"})}>All queues</a>`}>
				${!a.data&&l`<${re} of=${a} />`}
				${a.data?.total===0&&l`<${Yi} />`}
				${!!a.data?.total&&l`
					<${Zi} queues=${a.data.queues} unserved=${t.unserved} brief byWait />
				`}
			<//>
			<${po} polled=${i} />
		</div>
		<${Fs} history=${o} />
		<${Ds} history=${o} />`}function Mw(e){let t=D(e.processes.total,"process","processes"),n=e.remote_workers.total;return n===0?t:e.processes.total>0?`${t}, ${M(n)} remote`:D(n,"remote worker")}var e$={running:["Running","accent"],ok:["Succeeded","good"],failed:["Failed","bad"],cut_off:["Cut off","bad"],unknown:["Result unknown","calm"]},Pw=({id:e})=>A("scheduled-task",{id:e});function t$({task:e}){
return e.paused?l`<${de} tone="warn">Paused<//>`:e.hanging_since?l`<${de} tone="bad">Hanging<//>`:e.failing_since?l`<${de} tone="bad">Failing<//>`:e.stayed_out_at&&l`<${de} tone="bad">Overdue<//>`}function Cw({
task:{last_run:e,skipped_at:t}}){if(t&&(!e||e.ended_at&&C(t)>C(e.started_at)))return l`Skipped<p class="muted"><${ue} at=${t} /></p>`;if(!e)return l`<span class="faint">${pe}</span>`;let[n,o]=e$[e.outcome];
return l`<span class=${o}>${n}</span><p class="muted"><${ue} at=${e.started_at} /></p>`}var Ew=[{title:"Task",cell:e=>l`<div class="with-badge">
				<a class="row" href=${Pw(e)}><${st} name=${e.name} /></a>
				<${t$} task=${e} />
			</div>
			<p class="arguments"><bdi>${e.rule}</bdi></p>
			${e.problem&&l`<p class="arguments"><bdi class="bad">${e.problem}</bdi></p>`}`},{title:"Last run",style:"w8 medium",cell:e=>l`<${Cw} task=${e} />`},{title:"Took",style:"number w6 large",cell:({last_run:e})=>e?.
ended_at?ce(e.duration_ms/1e3):pe},{title:"Next",style:"number w8",cell:({next_at:e})=>e&&C(e)<=lt()?"due":l`<${ue} at=${e} />`}];function tc({schedule:e,params:t}){let n=Ct({from:t["tasks-from"]??""}),
o={schedule:e,match:t.task,limit:it,offset:n||""},s=B(oe("scheduled-tasks",o),Me),r=s.data;if(!t.task&&(r?r.total===0:!s.problem))return null;let a=l`<${St} label="Find a task" param="task" page="tasks-from" value=${t.
task} />`;return l`<${L} title="Scheduled tasks" aside=${a}>
		${!r&&l`<${re} of=${s} />`}
		${r?.total===0&&l`<${le} title="No scheduled task has such a name" />`}
		${!!r?.total&&l`
			<${we} label="Scheduled tasks" columns=${Ew} rows=${r.tasks}
				id=${i=>i.id} />
			<${Et} from=${n} total=${r.total} param="tasks-from" />
		`}
		${r?.full&&l`<footer>
			<span class="warn">pogod lists no more tasks than these. Further ones run, but are not watched.</span>
		</footer>`}
	<//>`}function n$({params:{id:e=""}}){let t=B(se("scheduled-tasks",e),ge*2);if(!t.data||t.problem?.status===404)return l`<${_e} title="Scheduled task" above=${["Schedules",A("schedules")]} />
			<${re} of=${t} />`;let{task:n,runs:o}=t.data,s=A("schedule",{name:n.schedule}),r=n.schedule.startsWith("remote/"),a=[["What",n.detail&&l`<code><bdi>${n.detail}</bdi></code>`],["Rule",l`<code><bdi>${n.
rule}</bdi></code>`],["Next",n.next_at&&`${fe(C(n.next_at))}, ${Jn(n.next_at)}`],["Schedule",r?n.schedule:l`<a href=${s}>${n.schedule}</a>`],["Runs",M(n.runs)],["Failed",n.failed>0&&M(n.failed)],["Han\
ging since",n.hanging_since&&fe(C(n.hanging_since))],["Failing since",n.failing_since&&fe(C(n.failing_since))],["Last skipped",n.skipped_at&&`${Jn(n.skipped_at)}: ${n.skip_reason}`]],i=o.find(c=>c.error)??
o.find(c=>c.ended_at);return l`<${_e} title=${n.name} above=${["Schedules",A("schedules")]}
			badge=${l`<${t$} task=${n} />`}>
			<${Aw} task=${n} />
		<//>
		${n.stayed_out_at&&l`<${V} tone="bad">
			<b>It is overdue: it was due at ${fe(C(n.stayed_out_at))}, and has not run.</b>${" "}
			${r?"Check that its scheduler runs, and reaches pogod.":l`<a href=${s}>The runs of its schedule</a> may show why.`}
		<//>`}
		<div class="job">
			<${L} title="Runs">
				${o.length===0&&l`<${le} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${o.length>0&&l`<ol class="timeline">
					${o.map(c=>l`<${Nw} key=${c.started_at} run=${c} open=${c===i} />`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${a} /><//>
			</div>
		</div>`}function Aw({task:e}){return l`<${Ge} verb="Forget" act=${async()=>(await $e("DELETE",se("scheduled-tasks",e.id)),co(A("schedules")),{text:`Forgot ${e.name}.`})} ask=${["Forget the runs of t\
his task?","That ends its notice. The task goes on running, and is listed again without its earlier runs.","Keep them"]} />`}function Nw({run:e,open:t}){let[n,o]=e$[e.outcome];return l`<li class="event-${o}">
		<header>
			<h3>${n} <span class="muted">${e.ended_at&&`after ${ce(e.duration_ms/1e3)}`}</span></h3>
			<span class="muted">${fe(C(e.started_at))}</span>
		</header>
		<${Fn} text=${e.error} open=${t} />
		<${ys} text=${e.output} open=${t} />
	</li>`}function o$({schedule:{name:e,backfill_from:t,missed_reason:n}}){let{data:o}=B(t?se("schedules",e,"missed"):"",Me),[s,r]=[o?.slots[0],o?.slots.at(-1)];if(!o||!s||!r)return null;let a=D(o.slots.length,
"run"),i=s===r?`of ${fe(C(s))}`:`from ${fe(C(s))} to ${fe(C(r))}`,c=async()=>{let{ids:m}=await $e("POST",oe(se("schedules",e,"backfill-missed"),{from:s,to:r}));return m.length===0?{text:"Nothing was p\
ushed: these runs are no longer missed.",bad:!0}:{text:`Pushed ${D(m.length,"job")} of ${e}.`}},f=[`Back-fill ${a} of ${e}?`,`Each run ${i} is pushed now, the oldest first.`,"Cancel"],d=l`<${Ge} verb="Back-fill ${a}" act=${c} ask=${f} style="primary" />`;
return l`<${L} title="Missed runs" aside=${Be()&&d}>
		<p class="inside">
			${o.more?"The first ":""}${a} ${i} did not take place: ${n}.${" "}
			<span class="muted">Back-fill only if that work is still needed.</span>
		</p>
	<//>`}var s$=new Map([["ok",["Succeeded","good"]],["failed",["Failed","bad"]],["running",["Running","accent"]],["waiting",["Waiting","calm"]],["stopped",["Stopped","warn"]],["deleted",["Deleted","warn"]]]);
function r$({cron:e,every:t,at:n,timezone:o}){return t?`every ${t.replace(/(?<=[hm])0[ms]/g,"")}`:e?`${e} (${o})`:`once, at ${n} (${o})`}var l$=e=>!!(e.failing_since||e.refused||e.uncomputable),nc=e=>l$(
e)||e.troubled_tasks>0;function a$({schedule:e}){return e.paused?l`<${de} tone="warn">Paused<//>`:l$(e)?l`<${de} tone="bad">Failing<//>`:nc(e)&&l`<${de} tone="bad">${D(e.troubled_tasks,"task")} in trouble<//>`}
function i$({schedule:{name:e,queue:t,paused:n},style:o}){return l`<${Ge} verb="Run now" of=${e} act=${async()=>{let{id:r}=await $e("POST",se("schedules",e,"run"));return{text:`Pushed the job of ${e}.`,
href:He({queue:t,id:r})}}} style=${o??"primary"} />
		<${nr} kind="schedules" name=${e} paused=${n} style=${o} />`}function c$({upcoming:e,name:t}){let n=e?.schedules.find(r=>r.name===t);if(!e||!n)return null;let o=`${n.more?"At least ":""}${D(n.count,
"run")} in the next 24 hours`,s=[...n.quarters].map((r,a)=>r==="1"?`M${a} 0h1v1h-1z`:"").join("");return l`<svg class="day" viewBox="0 0 96 1" preserveAspectRatio="none" role="img" aria-label=${o}>
		<title>${o}</title>
		<path d=${s} />
	</svg>`}function u$({upcoming:e}){let t=e?[32,64].map(n=>`${er(e.from+n*e.step)} ${Jr()}`):[];return l`<span class="hours">${["Now",...t,"+24 h"].map(n=>l`<span>${n}</span>`)}</span>`}function f$({params:e}){
let t=B("schedules",Me),n=B("schedules/upcoming",Je*4),o=Ct(e),s=(t.data?.schedules??[]).filter(c=>$s(c.name,e.match)).sort((c,f)=>Number(nc(f)||f.paused)-Number(nc(c)||c.paused)),a=[{title:"Schedule",
cell:c=>l`<div class="with-badge">
					<a class="row" href=${A("schedule",{name:c.name})}>${c.name}</a>
					<${a$} schedule=${c} />
				</div>
				<p class="arguments">${r$(c)}</p>`},{title:"Last run",style:"w8 large",cell:({last_run:c})=>{let[f,d]=s$.get(c?.outcome??"")??[pe,"faint"];return l`<span class=${d}>${f}</span>
			${c&&l`<p class="muted"><${ue} at=${c.ended_at} /></p>`}`}},{title:"Next",style:"number w8",cell:c=>l`<${ue} at=${c.next_at} />`},{title:l`<${u$} upcoming=${n.data} />`,style:"quarter medium",cell:c=>l`<${c$} upcoming=${n.
data} name=${c.name} />`},Be()&&{title:"Actions",style:"buttons w11 medium",cell:c=>l`<${i$} schedule=${c} style="small" />`}],i=e.match?l`<${le} title="No schedule has such a name">Try a shorter part of it.<//>`:
l`<${le} title="No schedules yet">
			Add a <code>[[schedule]]</code> to pogod.toml, and run <code>pogod config reload</code>.
		<//>`;return l`<${_e} title="Schedules"><${St} label="Find a schedule" value=${e.match} /><//>
		<${L}>
			${!t.data&&l`<${re} of=${t} />`}
			${t.data&&s.length===0&&i}
			${s.length>0&&l`
				<${we} label="Schedules" columns=${a} rows=${s.slice(o,o+it)}
					id=${c=>c.name} />
				<${Et} from=${o} total=${s.length} />
			`}
		<//>
		<${tc} params=${e} />`}function d$({params:e}){let{name:t=""}=e,n=B("schedules",Me),o=B(se("schedules",t,"history"),ge*2),s=B(`${se("schedules",t,"next")}?limit=5`,Me),r=B("schedules/upcoming",Je*4),
a=hs(),i=n.data?.schedules.find($=>$.name===t),c=i&&l`<${a$} schedule=${i} />`,f=l`<${_e} title=${t} above=${["Schedules",A("schedules")]} badge=${c}>
		${i&&l`<${i$} schedule=${i} />`}
	<//>`;if(!i)return l`${f}<${re} of=${n.data?o:n} />`;let d=o.data?.runs,m=[["Rule",l`<code>${r$(i)}</code>`],["Queue",l`<a href=${A("jobs",{queue:i.queue})}>${i.queue}</a>`],["Runs on schedule",M(i.fired)],
["Failed",i.failed>0&&M(i.failed)],["Failing since",i.failing_since&&fe(C(i.failing_since))],["Skipped",i.skipped>0&&`${M(i.skipped)}, because a run was not over`],["Missed",i.last_missed_at&&`${M(i.missed)}\
, the last ${Jn(i.last_missed_at)}: ${i.missed_reason}`]],h=s.data?.next.map($=>[fe(C($)),l`<${ue} at=${$} />`])??[];return l`${f}
		${(i.refused||i.uncomputable)&&l`<${V} tone="bad">${Oe(i.refused||i.uncomputable)}<//>`}
		${i.paused&&l`<${V} tone="warn"><b>This schedule is paused.</b> It starts no run.<//>`}
		<${o$} schedule=${i} />
		${i.tasks>0&&l`<${tc} schedule=${t} params=${e} />`}
		<div class="job">
			<${L} title="Runs">
				${!d&&l`<${re} of=${o} />`}
				${d?.length===0&&l`<${le} title="It has not run yet">
					Its runs will show here, each with its output.
				<//>`}
				${!!d?.length&&l`<ol class="timeline">
					${d.map(($,y)=>l`
						<${Lw} key=${$.job} run=${$} queue=${i.queue} nameOf=${a} open=${y===0} />
					`)}
				</ol>`}
			<//>
			<div class="stack">
				<${L} title="Details"><${Zt} rows=${m} /><//>
				<${L} title="The next 24 hours">
					<div class="inside">
						<${c$} upcoming=${r.data} name=${t} />
						<${u$} upcoming=${r.data} />
					</div>
					<${Zt} rows=${h} />
					${s.data?.next.length===0&&l`<${le} title="No further run">
						${i.paused&&"Resume the schedule, and it runs again."}
					<//>`}
				<//>
			</div>
		</div>`}var Rw=2;function Lw({run:e,queue:t,open:n,nameOf:o}){let[s,r]=s$.get(e.outcome)??[e.outcome,"calm"],a=e.started_at??e.slot,i=[e.ended_at&&`after ${ce(e.duration_ms/1e3)}`,e.node&&`on ${o(e.
node)}`,e.attempts>1&&`at attempt ${e.attempts}`],c=a&&e.slot&&C(a)-C(e.slot)>=Rw;return l`<li class="event-${r}">
		<header>
			<h3>
				<a class="row" href=${He({queue:t,id:e.job})}>${s}</a>${" "}
				<span class="muted">${i.filter(Boolean).join(" ")}</span>
			</h3>
			${a&&l`<span class="muted">${fe(C(a))}</span>`}
		</header>
		${c&&l`<p class="muted">For the slot of ${fe(C(e.slot??a))}</p>`}
		${e.outcome!=="ok"&&l`<${Fn} text=${e.reason||e.cut_off} open=${n} />`}
		<${ys} text=${e.output} open=${n} />
	</li>`}var oc=`pogod wanted ${location.pathname}`,qw=10*6e4;function Fw(e){No(t=>t.setItem(oc,`${Date.now()} ${e}`))}function Dw(){let[,e,t=""]=/^(\d+) (.*)$/.exec(No(n=>n.getItem(oc))??"")??[];return No(n=>n.
removeItem(oc)),Date.now()-Number(e)<qw?t:""}function p$({address:{view:e,params:t},onDone:n}){let[o,s]=z({busy:!1,refusal:""});async function r(i){s({busy:!0,refusal:""});try{await pu(i),await n();let c=Dw();
e==="sign-in"&&Co(t.view?`#/${t.view}`:c||A(""))}catch(c){s({busy:!1,refusal:Oe(nt(c).message)})}}Te(()=>{e!=="sign-in"&&Fw(A(e,t))},[e,t]),Te(()=>{e!=="sign-in"||!t.code||(Co(A("sign-in",{view:t.view})),
r({code:t.code}))},[t.code]);function a(i){i.preventDefault();let c=new FormData(i.target).get("token");o.busy||r({token:String(c).trim()})}return l`<main class="alone" aria-busy=${o.busy}>
		<img src=${Da} alt="" width="36" height="36" />
		<${_e} title="Sign in to pogod" />
		<div role="alert">
			${o.refusal&&l`<${V} tone="bad">${o.refusal}<//>`}
			${!o.refusal&&us&&l`<${V} tone="warn">${Oe(us)}<//>`}
		</div>
		${We.tokens&&l`<form onSubmit=${a}>
			<label for="token">Token</label>
			<input id="token" name="token" type="password" autocomplete="current-password" placeholder="pogod_…"
				required pattern=".*\\S.*" autofocus />
			<button class="primary" aria-disabled=${o.busy}>Sign in</button>
		</form>`}
		<p class="muted">
			${We.tokens?"Or run ":"Run "}<code>pogod dashboard</code> on the node's machine.
			It prints a link that works once.
		</p>
		${!We.tokens&&l`<p class="muted">
			For a lasting way in, make a token with <code>pogod admin token</code>.
		</p>`}
		${Ur()&&!o.busy&&l`<p><a href=${A("")}>Go on as ${We.name}</a></p>`}
	</main>`}var to=(...e)=>Object.fromEntries(e.map(t=>[t,null]));function Iw({view:e,params:t}){return new Map([["pages",to("since","route","match","order","from")],["jobs",Td],["queues",to("match","order","from")],
["names",to("match","order","from","range")],["name",to(t.name?"name":"queue","range")],["batches",to("match","from")],["schedules",to("match","from","task","tasks-from")],["workers",to("match","from",
"supervisors-from","range")],["locks",to("prefix","from")],["channels",to("app","match")]]).get(e)}function Ww(e){let t=Iw(e);if(!t)return;let n=new URLSearchParams(/\?(.*)$/.exec(location.hash)?.[1]);
for(let[o,s]of Object.entries(e.params)){if(!Object.hasOwn(t,o))return{name:o,why:`is none of ${Object.keys(t).join(", ")}`};if(n.getAll(o).length>1)return{name:o,why:"is given more than once"};if(s===
"")return{name:o,why:"is empty"};let r=t[o];if(r&&!r.includes(s))return{name:o,why:`must be ${r.join(" or ")}`}}}function m$({address:e,children:t}){let n=Ww(e);return n?l`<${_e} title="Not understood" />
		<${L}><${le} title="This address has a filter that is not understood">
			<code><bdi>${n.name}</bdi></code> ${n.why}. Mend the address,${" "}
			<a href=${ve({[n.name]:""})}>leave this filter out</a>, or${" "}
			<a href=${A("")}>begin at the overview</a>.
		<//><//>`:t}function $$({heard_at:e,free_jobs_after:t}){if(!t)return"Its jobs wait until they time out, unless you free them.";let n=C(e)+t-lt();return n>0?`Its jobs are freed in ${ke(Math.ceil(n))} at the earlie\
st.`:`Its jobs are freed after ${ke(t)} of silence.`}function h$({running:e,processes:t,max_processes:n}){let o=D(e.length,"process","processes");return n>t?`${o}, of ${t} to ${n}`:e.length===t?o:`${o}\
, of ${t}`}function sc({crashes:e,last_exit:t}){return`${D(e,"crash","crashes")}, ${e===1?"by":"the last by"} ${t}.`}var Bw=new Map([["memory","memory is short"],["failures","its processes keep crashi\
ng"],["budget","its budget is used up"],["processor","pages need the processors"]]),zl=e=>`Jobs wait, but no process is added: ${Bw.get(e)??e}.`;function g$({stopping:e,job:t},{silent:n}){return n?"Un\
known":e?"Stopping":t?"Running":"Idle"}function Ul({silent:e,commands:t}){return e?"Silent":t.some(({failing:n})=>n)?"Failing":t.some(({held:n})=>n==="memory")?"Short of memory":void 0}var rc=12;function Vl({queues:e}){return l`${e.slice(0,rc).map(t=>l`<a class="tag" href=${A("queue",{name:t})}>${t}</a>`)}
		${e.length>rc&&l`<span class="muted">and ${D(e.length-rc,"more queue")}</span>`}`}var Hw=[{title:"Daemon",cell:({name:e})=>l`<bdi title=${e}>${e}</bdi>`},{title:"Last exit",style:"medium muted",cell:e=>e.last_exit?w$(e):pe},{title:"State",style:"w7",cell:zw},{title:"Process",style:"\
number w6 small muted",cell:({pid:e})=>e||pe},{title:"Up",style:"number w6 small",cell:({started_at:e})=>e?at(e):pe},{title:"Restarts",style:"number w6",cell:({restarts:e})=>M(e)}];function b$({daemons:e=[]}){
return e.length>0&&l`<${L}>
		<${we} label="Daemons" columns=${Hw} rows=${e}
			id=${t=>t.name} />
	<//>`}function _$({nodes:e}){return e.flatMap(t=>{let n=e.length>1?` on ${Qn(t)}`:"";return(t.report?.daemons?.filter(s=>s.failing)??[]).map(s=>l`
			<${jw} key="${t.id} ${s.name}" daemon=${s} where=${n} />
		`)})}function jw({daemon:e,where:t}){let{name:n,last_output:o}=e;return l`<${L}>
		<${V} tone="bad"><b>Daemon <bdi>${n}</bdi> keeps failing${t}.</b> Last exit ${w$(e)}<//>
		${o&&l`<${Ao} label="Last output of ${n}${t}">${o}<//>`}
	<//>`}function zw({state:e,failing:t}){return t?l`<${de} tone="bad">Failing<//>`:e==="running"?l`<${de} tone="good">Running<//>`:l`<${de} tone="warn">${e==="stopping"?"Stopping":"Waiting"}<//>`}function w$({
last_exit:e,last_exit_at:t}){return l`<${ue} at=${t} />: ${e}`}function y$({params:e,progressOf:t}){let n=Ct(e),o=oe("remote-workers",{match:e.match,limit:it,offset:n||""}),s=B(o,ge),{data:r}=s;return l`<${L} title="Remote workers" aside=${r&&`${M(r.running)} of ${M(
r.total)} busy`}>
		${!r&&l`<${re} of=${s} />`}
		${r?.incomplete&&l`<${V} tone="warn">
			Workers without a job may be missing: a node has not reported all of them.
		<//>`}
		${r?.total===0&&l`<${le} title="No remote worker${e.match?" has such a name":""}">
			One is listed while it holds a job, and for 30 seconds after it last asked for one.
		<//>`}
		${!!r?.total&&l`
			<${Uw} workers=${r.workers} progressOf=${t} />
			<${Et} from=${n} total=${r.total} />
		`}
	<//>`}function Uw({workers:e,progressOf:t}){let n=[{title:"Worker and queues",style:"remote-worker",cell:({worker:{name:r,queues:a,release:i}})=>l`<bdi>${r}</bdi>
				<p class="muted" title=${a.join(", ")}>${a.join(", ")}</p>
				${i&&l`<p class="muted" title=${i}>Release <bdi>${i}</bdi></p>`}`},{title:"Job",cell:r=>l`<${Vw} ...${r} progressOf=${t} />`},{title:"Running",style:"number w6 small",cell:({job:r})=>r&&at(r.since)},
{title:"Lease ends",style:"number w8 medium",cell:({job:r})=>r&&l`<${ue} at=${r.lease_ends_at} />`},Be()&&{title:"Actions",style:"buttons w7",cell:({worker:r,job:a})=>a&&l`<${il} job=${a} worker=${r.name} inRow />`}],
o=r=>r.jobs.length?r.jobs.map(a=>({worker:r,job:a})):[{worker:r}],s=({worker:r,job:a})=>`${a?r.jobs.indexOf(a):0} ${r.name}`;return l`<${we} label="Remote workers" columns=${n} rows=${e.flatMap(o)} id=${s} />`}
function Vw({worker:e,job:t,progressOf:n}){if(!t)return l`None<p class="muted">asked <${ue} at=${e.polled_at} /></p>`;let o=t===e.jobs.at(-1)?e.job_count-e.jobs.length:0;return l`<a href=${He(t)}>${t.
name?l`<${st} name=${t.name} />`:t.id}</a>
		<p class="muted">
			of ${t.queue}${t.attempt>1&&`, attempt ${t.attempt}`}
			${o>0&&`, and ${D(o,"more job")}`}
		</p>
		<${qn} of=${n(t)} running />`}var Is=e=>e.max_processes>e.processes;function v$(e){return e?[...e.workers.map(t=>({...t,host:`worker/${t.name}`,title:`Worker ${t.name}`})),{...e.web,host:"pages",title:"Pages"},...e.pools.map(t=>({
...t,host:`pool/${t.name}`,title:`Pool ${t.name}`}))].filter(Is):[]}function k$({scaling:e,range:t}){let n=B(oe("history/processes",{range:t}),t==="hour"?Me*2:Je),{data:o}=n;return o?l`<div class="plots">
		${e.map(s=>l`<${Jw} key=${s.host} of=${s} history=${o} />`)}
	</div>`:l`<div class="plots absent"><${re} of=${n} /></div>`}function Jw({of:{host:e,title:t,processes:n,max_processes:o},history:s}){let r=Ve(()=>{let i=s.hosts.find(({name:m})=>m===e);if(!i)return;
let c=Vi(i.processes,i.processes.length),f=i.processes.map((m,h)=>s.from+h*s.step).slice(c),d=[{label:"Processes",colour:"accent",values:i.processes.slice(c),filled:!0},{label:"Busy",colour:"good",values:i.
busy.slice(c)},{label:"Least",colour:"faint",values:f.map(()=>n),dashed:!0},{label:"Most",colour:"faint",values:f.map(()=>o),dashed:!0}];return{times:f,lines:d}},[s,n,o]),a=i=>Number.isInteger(i)?String(
i):"";return r&&l`<${Wn} ...${r} title=${t} marks=${s.marks} format=${ot} tick=${a} />`}var Jl="supervisors-from",ac=20,Gw=1e3,lc=5,[Qw,Kw]=[3,50];function x$(e){let t=Ct({from:e[Jl]}),n=oe("supervisors",{match:e.match,limit:ac,offset:t||""}),o=B(n,ge),s=ie(!1);return s.current||=!!o.data?.
total,{polled:o,from:t,seen:s.current}}function S$({polled:e,from:t,seen:n,params:o,progressOf:s}){let{data:r,problem:a}=e;if(!r)return n&&a&&l`<${L} title="Supervisors"><${re} of=${e} /><//>`;if(r.total===
0)return null;let i=r.total<=Qw&&r.supervisors.flatMap(T$).length<=Kw;return l`<${L} title="Supervisors" aside=${M(r.total)}>
		${r.total>ac&&l`<${Yw} match=${o.match} />`}
		${r.supervisors.map(c=>l`
			<${Zw} key=${c.name} of=${c} open=${i}
				isAlone=${r.total===1} progressOf=${s} />
		`)}
		<${Et} from=${t} total=${r.total} param=${Jl} size=${ac} />
	<//>`}var T$=({commands:e})=>e.flatMap(({running:t})=>t);function Yw({match:e}){let{data:t}=B(oe("supervisors",{match:e,limit:Gw}),Je),n=t?.supervisors.filter(Ul)??[];return n.length>0&&l`<${V} tone="warn">
		<b>${D(n.length,"supervisor needs","supervisors need")} attention.</b>
		${n.slice(0,lc).map(o=>l`<p>
			${Ul(o)}:${" "}
			<a href=${A("workers",{match:o.name})}><bdi>${o.name}</bdi></a>
		</p>`)}
		${n.length>lc&&l`<p>And ${M(n.length-lc)} more.</p>`}
	<//>`}function Zw({of:e,open:t,isAlone:n,progressOf:o}){let[s,r]=z(t);Te(()=>{n&&r(!0)},[n]);let{name:a,silent:i,commands:c}=e,f=T$(e),d=Ul(e);return l`<details class="supervisor" open=${s} onToggle=${({
currentTarget:h})=>r(h.open)}>
		<summary>
			<span class="aside">${f.filter(({job:h})=>h).length} of ${f.length} busy</span>
			<b><bdi>${a}</bdi></b>${" "}
			${d&&l`<${de} tone=${d==="Short of memory"?"warn":"bad"}>${d}<//>`}
		</summary>
		${s&&l`
			${i&&l`<${V} tone="bad">
				<b>No node has heard of it for ${at(e.beat_at)}.</b> ${$$(e)}
			<//>`}
			${c.length===0&&l`<p class="inside muted">
				It is known only from its jobs, which are among those of the remote workers.
			</p>`}
			${c.map(h=>l`
				<${Xw} key=${h.name} command=${h} supervisor=${e} progressOf=${o} />
			`)}
		`}
	</details>`}function Xw(e){let{name:t,queues:n,held:o,failing:s,crashes:r,running:a}=e.command;return l`<div class="command">
		<header>
			<h3><bdi>${t}</bdi></h3>
			<div class="tags"><${Vl} queues=${n} /></div>
			<span class="aside">${h$(e.command)}</span>
		</header>
		${s&&l`<${V} tone="bad">
			<b>It keeps crashing.</b> ${sc(e.command)} The supervisor’s log says why.
		<//>`}
		${o&&l`<${V} tone="warn">${zl(o)}<//>`}
		${!s&&r>0&&l`<p class="inside muted">${sc(e.command)}</p>`}
		${a.length>0&&l`<${ey} ...${e} />`}
	</div>`}function ey({command:e,supervisor:t,progressOf:n}){let o=[{title:"Process",style:"w7 muted",cell:({name:s,pid:r,started_at:a})=>l`<span title=${s}>${r}</span><p>up ${at(a)}</p>`},{title:"Stat\
e",style:"w6",cell:s=>g$(s,t)},{title:"Job",cell:s=>l`<${ty} process=${s} progressOf=${n} />`},{title:"Running",style:"number w7 small",cell:({job:s})=>s&&at(s.since)}];return l`<${we} label="Processes of ${e.
name} under ${t.name}" columns=${o}
		rows=${e.running} id=${s=>s.name} />`}function ty({process:{job:e,job_count:t},progressOf:n}){return e&&l`<a href=${He(e)}>${e.name?l`<${st} name=${e.name} />`:e.id}</a>
		<p class="muted">
			of ${e.queue}${e.attempt>1&&`, attempt ${e.attempt}`}
			${t>1&&`, and ${D(t-1,"more job")}`}
		</p>
		<${qn} of=${n(e)} running />`}function P$({params:e,overview:t}){let n=B("nodes",ge),o=n.data?.nodes,s=v$(o?.find(d=>d.self)?.report),r=ll(t.jobs.reserved>0),a=Xn(e),i=x$(e),c=t.remote_workers.total>0||i.seen||!!e.match,f=c?o?.filter(
d=>!ny(d)):o;return l`<${_e} title="Workers">
			${c&&l`
				<${St} label="Find a remote worker" page=${["from",Jl]} value=${e.match} />
			`}
			${s.length>0&&l`<${eo} range=${a} />`}
		<//>
		${o&&l`<${_$} nodes=${o} />`}
		<${S$} ...${i} params=${e} progressOf=${r} />
		${c&&l`<${y$} params=${e} progressOf=${r} />`}
		${!o&&l`<${re} of=${n} />`}
		${f?.map(d=>l`
			${t.nodes.total>1&&l`<h2 class="part">${Qn(d)}</h2>`}
			${d.self&&s.length>0&&l`<${k$} scaling=${s} range=${a} />`}
			<${oy} key=${d.id} node=${d} withRemote=${c} progressOf=${r} />
		`)}`}var ny=({report:e})=>!!e&&!e.web.mode&&!e.daemons&&e.workers.length+e.pools.length===0;function oy({node:e,withRemote:t,progressOf:n}){let{report:o}=e;if(!o)return l`<${V} tone=${e.up?"warn":"b\
ad"}>
			${e.up?Oe(e.error):`Node ${Qn(e)} is down.`}
		<//>`;let s=o.workers.filter(c=>c.processes>0),r=s.filter(O$),a=s.filter(c=>!O$(c)),i=o.workers.filter(c=>c.processes===0).flatMap(c=>c.list);return l`
		${r.length===0&&!t&&l`<${L}>
			<${le} title="No workers here">
				${o.web.mode?l`Add a <code>[[worker]]</code> with a script and its queues to pogod.toml,
						and run <code>pogod config reload</code>. Or start a remote worker.`:l`Start a remote worker, with <code>POGOD_URL</code> and <code>POGOD_TOKEN</code>.`}
			<//>
		<//>`}
		<${M$} workers=${r} progressOf=${n} />
		<${iy} report=${o} />
		<${M$} workers=${a} progressOf=${n} />
		<${b$} daemons=${o.daemons} />
		${i.length>0&&l`<${L} title="Runs of schedules, and other processes">
			<${C$} label="Other processes" list=${i} progressOf=${n} />
		<//>`}
	`}var O$=({kind:e,sweeper:t})=>e!=="schedule"&&!t;function M$({workers:e,progressOf:t}){return l`<div class="workers">
		${e.map(n=>l`<${ry} key=${n.name} worker=${n} progressOf=${t} />`)}
	</div>`}var sy=new Map([["waiting","Free"],["starting","Starting"],["draining","Stopping"],["running","Busy"]]);function C$({label:e,list:t,progressOf:n}){return l`<${we} label=${e} columns=${[{title:"\
Process",style:"w6 muted",cell:({pid:r})=>r||pe},{title:"Job",style:"work",cell:({job:r,state:a})=>r?l`<div class="with-badge">
					<a class="row" href=${He(r)}>
						${r.name?l`<${st} name=${r.name} />`:`${r.id} of ${r.queue}`}
					</a>
					${r.attempt>1&&l`<${de} tone="warn">Attempt ${r.attempt}<//>`}
				</div>
				<${qn} of=${n(r)} running />`:l`<span class="muted">${sy.get(a)??a}</span>`},{title:"Running",style:"number w6",cell:({job:r})=>r&&at(r.since)},{title:"Stack",style:"buttons to-stack",cell:({job:r})=>r&&
l`<a aria-label="Stack of job ${r.id}"
				href=${A("job",{queue:r.queue,id:r.id,stack:"1"})}>Stack</a>`}]} rows=${t} id=${r=>`${r.pid} ${t.indexOf(r)}`} />`}function ry({worker:e,progressOf:t}){let n=e.schedule?`Schedule ${e.schedule}`:e.
name,o=l`${n} ${e.stalled&&l`<${de} tone="bad">Stalled<//>`}`,s=Math.max(e.processes,e.list.length),r=Is(e)?` \xB7 ${E$(e)} processes`:"";return l`<${L} title=${o} aside="${e.running} of ${s} busy${r}">
		<div class="tags inside"><${ly} worker=${e} /></div>
		${e.held_by&&l`<p class="inside muted">${zl(e.held_by)}</p>`}
		<${C$} label="Processes of ${e.name}" list=${e.list} progressOf=${t} />
		${e.last_error&&l`
			<footer class=${e.stalled?"stalled":"last-error"} title=${e.last_error}>
				<p>Last error <${ue} at=${e.last_error_at} />: ${Nn(e.last_error)}</p>
			</footer>
		`}
	<//>`}function ly({worker:{schedule:e,sweeper:t,queues:n}}){return t?l`<span class="muted">It sweeps the outbox, and takes no job.</span>`:e?l`<a class="tag" href=${A("schedule",{name:e})}>Its runs</a>`:
l`<${Vl} queues=${n} />`}var E$=e=>Is(e)?`${e.processes} to ${e.max_processes}`:`${e.processes}`,ay=e=>Is(e)?e.current_processes:e.processes;function iy({report:{web:e,pools:t,started_at:n}}){let o={...e,
name:`Pages, in ${e.mode} mode`,running:e.busy,queued:e.waiting,done:e.requests,failed:e.failures??null},s=[...e.mode?[o]:[],...t.map(a=>({...a,name:`Pool ${a.name}`}))],r=[{title:"Pages and pools",cell:a=>a.
name},{title:"Busy",style:"number w6",cell:a=>`${a.running} of ${ay(a)}`},s.some(Is)&&{title:"Processes",style:"number w7 small",cell:E$},{title:"Waiting",style:"number w6",cell:a=>M(a.queued)},{title:"\
Served",style:"number w8 small",cell:a=>M(a.done)},{title:"Failed",style:"number w6 small",cell:({failed:a})=>a===null?pe:M(a)}];return s.length>0&&l`<${L}>
		<${we} label="Pages and pools" columns=${r} rows=${s}
			id=${a=>a.name} />
		<footer class="small"><p>Served and failed count from the node's start, <${ue} at=${n} />.</p></footer>
	<//>`}var cy=new Map([["",[Xm,""]],["pages",[Um,"pages","route"]],["queues",[gm,"queues"]],["queue",[_m,"queues","name"]],["jobs",[Mm,"jobs"]],["job",[pd,"jobs","queue","id","step"]],["names",[Im,"names"]],
["name",[Wm,"names","name","queue"]],["batches",[Hu,"batches"]],["schedules",[f$,"schedules"]],["schedule",[d$,"schedules","name"]],["scheduled-task",[n$,"schedules","id"]],["locks",[Am,"locks"]],["wo\
rkers",[P$,"workers"]],["channels",[Uu,"channels"]],["cluster",[ju,"cluster"]]]);function uy(){let e=$u(),[t,n]=z({}),o=ie(!1);async function s(){if(!o.current){o.current=!0;try{n({data:await Vr()})}catch(a){
let i=nt(a);n(c=>({data:[401,403].includes(i.status)?void 0:c.data,problem:i})),setTimeout(s,Me)}o.current=!1}}async function r(){let a=mu();n({data:We}),await a,n({data:We}),s()}return Te(()=>{s(),Po.
addEventListener("refused",s),addEventListener("storage",s)},[]),t.data?!Ur()||e.view==="sign-in"?l`<${p$} address=${e} onDone=${s} />`:l`<${fy} address=${e} onSignOut=${r} />`:l`<main class="alone" aria-busy=${!t.
problem}><${re} of=${t} /></main>`}function fy({address:e,onSignOut:t}){let{view:n,params:o}=e,s=B("overview",ge),{data:r}=s,a=ds();Te(()=>r&&bu(r.at),[r]),yu(),py();let[i,c,...f]=cy.get(n)??[my,"none"],
d=JSON.stringify([n,f.map(y=>o[y])]),m=wu(e,d),h=r&&!a&&!r.nodes.leader&&n!==""&&n!=="cluster",$=r?l`<${dy} key=${d}>
			<${m$} address=${{view:n,params:o}}><${i} params=${o} overview=${r} /><//>
		<//>`:l`<${re} of=${s} />`;return l`<button class="skip" onClick=${()=>m.current?.focus()}>Skip to the content</button>
		<${Du} entry=${c} overview=${r} away=${!!a} onSignOut=${t} />
		<main ref=${m} tabindex="-1">
			<div role="alert" class="doubt">
				${a&&l`<${V} tone="bad">
					<b>${Oe(a.why)}</b> What you see is from ${fe(a.since)}
					<span aria-hidden="true">, ${ke(Date.now()/1e3-a.since)} ago</span>.
					This page keeps trying.
				<//>`}
				${h&&l`<${V} tone="bad">
					<b>The cluster has no leader.</b> Nothing can change, and what you see may be old.
				<//>`}
			</div>
			${$}
		</main>
		<${Tu} />`}function dy({children:e}){let[t]=lu(n=>reportError(n));return t?l`<${V} tone="bad">
		<b>This view cannot be drawn.</b> If pogod was upgraded, reload the page.
		Otherwise this is a bug: ${String(t)}
	<//>`:e}function py(){It(()=>{let e=()=>document.querySelector("main input[type=search]");function t(n){if(!(n.key!=="/"||n.ctrlKey||n.metaKey)&&!document.querySelector("input:focus, dialog[open]")){
if(n.preventDefault(),e())return e()?.focus();addEventListener("hashchange",()=>setTimeout(()=>e()?.focus()),{once:!0}),co(A("jobs"))}}return addEventListener("keydown",t),()=>removeEventListener("key\
down",t)},[])}function my(){return l`<${_e} title="Not found" />
		<${L}><${le} title="No view has this address">Begin at <a href=${A("")}>the overview</a>.<//><//>`}document.body.replaceChildren();qu();Kc(l`<${uy} />`,document.body);
